# expect: /conf/etcd.yml:4: clusters[0].auth.password_file: a password requires auth.username
clusters:
  - endpoints: [https://a]
    auth: { password_file: /secret/p }
