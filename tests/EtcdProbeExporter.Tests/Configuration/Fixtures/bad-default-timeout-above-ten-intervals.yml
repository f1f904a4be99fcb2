# expect: /conf/etcd.yml:4: clusters[0].probe.interval "100ms": the default timeout of 5s exceeds ten times this interval; set probe.timeout to 1s or less
clusters:
  - endpoints: [a]
    probe: { interval: 100ms }
