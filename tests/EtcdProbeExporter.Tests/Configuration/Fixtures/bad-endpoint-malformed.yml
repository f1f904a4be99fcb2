# expect: /conf/etcd.yml:5: clusters[0].endpoints[0] "unix:///x": unsupported scheme; use http:// or https://
# expect: /conf/etcd.yml:6: clusters[0].endpoints[1]: expected a single value, found a list
clusters:
  - endpoints:
      - unix:///x
      - [a]
