# expect: /conf/etcd.yml:4: clusters[0].probe.key_prefix "/": the prefix covers every key that starts with "/"; use a dedicated prefix such as /etcd-probe/
clusters:
  - endpoints: [a]
    probe: { key_prefix: / }
