# expect: /conf/etcd.yml:3: clusters[0].endpoints: at least one endpoint is required
clusters:
  - name: a
