# expect: /conf/etcd.yml:4: clusters[0].probe.key_prefix "/registry/probe/": the prefix must not be inside /registry, where Kubernetes stores its objects
clusters:
  - endpoints: [a]
    probe: { key_prefix: /registry/probe/ }
