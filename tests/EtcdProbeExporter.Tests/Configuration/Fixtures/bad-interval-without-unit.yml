# expect: /conf/etcd.yml:4: clusters[0].probe.interval "5": the duration has no unit; use 5s or 5ms, for example
clusters:
  - endpoints: [a]
    probe: { interval: 5 }
