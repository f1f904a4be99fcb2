# expect: /conf/etcd.yml:4: clusters[0].probe.key_prefix "": the prefix is empty, so probe keys would mix with application keys
clusters:
  - endpoints: [a]
    probe: { key_prefix: "" }
