# expect: /conf/etcd.yml:4: clusters[0].tls.ca_file "tls/ca.crt": no such file (resolved to /conf/tls/ca.crt)
clusters:
  - endpoints: [https://a]
    tls: { ca_file: tls/ca.crt }
