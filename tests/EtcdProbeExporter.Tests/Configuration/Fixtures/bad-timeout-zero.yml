# expect: /conf/etcd.yml:4: clusters[0].probe.timeout "0": must be at least 1ms
clusters:
  - endpoints: [a]
    probe: { timeout: 0 }
