# expect: /conf/etcd.yml:4: clusters[0].auth.username "root": no password is set for this user; use name:password, --password, ETCDCTL_PASSWORD or auth.password_file (the exporter never prompts)
clusters:
  - endpoints: [https://a]
    auth: { username: root }
