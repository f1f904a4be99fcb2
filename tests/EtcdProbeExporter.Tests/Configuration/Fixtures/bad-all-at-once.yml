# expect: /conf/etcd.yml:7: clusters[0].name "": the value is empty
# expect: /conf/etcd.yml:8: clusters[0].endpoints[0] "a:0": the port must be a number from 1 to 65535
# expect: /conf/etcd.yml:9: clusters[0].dicsover: unknown key; did you mean "discover"?
# expect: /conf/etcd.yml:10: clusters[0].probe.interval "1h1d": expected a duration such as 500ms, 5s or 1m30s
# expect: /conf/etcd.yml:10: clusters[0].probe.key_prefix "/registry": the prefix must not be inside /registry, where Kubernetes stores its objects
clusters:
  - name: ""
    endpoints: [a:0]
    dicsover: true
    probe: { interval: 1h1d, key_prefix: /registry }
