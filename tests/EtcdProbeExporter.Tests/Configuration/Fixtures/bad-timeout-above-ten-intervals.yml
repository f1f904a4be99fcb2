# expect: /conf/etcd.yml:4: clusters[0].probe.timeout "11s": must be at most 10s (ten times the probe interval of 1s)
clusters:
  - endpoints: [a]
    probe: { interval: 1s, timeout: 11s }
