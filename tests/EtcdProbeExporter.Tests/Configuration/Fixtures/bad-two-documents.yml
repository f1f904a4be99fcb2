# expect: /conf/etcd.yml:5: (file): a second YAML document starts here; the file must contain only one
clusters:
  - endpoints: [a]
---
clusters: []
