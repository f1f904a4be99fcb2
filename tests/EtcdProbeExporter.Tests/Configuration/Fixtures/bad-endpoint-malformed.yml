# expect: /conf/etcd.yml:5: clusters[0].endpoints[0] "ftp://x": unsupported scheme; use http://, https://, unix:// or unixs://
# expect: /conf/etcd.yml:6: clusters[0].endpoints[1]: expected a single value, found a list
clusters:
  - endpoints:
      - ftp://x
      - [a]
