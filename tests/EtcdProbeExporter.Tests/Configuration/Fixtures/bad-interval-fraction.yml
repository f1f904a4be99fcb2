# expect: /conf/etcd.yml:4: clusters[0].probe.interval "1.5s": expected a duration such as 500ms, 5s or 1m30s
clusters:
  - endpoints: [a]
    probe: { interval: 1.5s }
