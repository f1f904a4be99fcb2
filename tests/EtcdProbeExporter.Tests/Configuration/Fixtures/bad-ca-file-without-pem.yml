# expect: /conf/etcd.yml:4: clusters[0].tls.ca_file "/empty": no PEM certificate found
clusters:
  - endpoints: [https://a]
    tls: { ca_file: /empty }
