# expect: /conf/etcd.yml:4: clusters[0].probe.interval "1.5s": fractions are not supported; use 1s500ms
clusters:
  - endpoints: [a]
    probe: { interval: 1.5s }
