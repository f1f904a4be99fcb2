# expect: /conf/etcd.yml:4: clusters[0].probe.key_prefix "/reg": the prefix must not cover /registry, where Kubernetes stores its objects
clusters:
  - endpoints: [a]
    probe: { key_prefix: /reg }
