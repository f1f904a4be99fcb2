# expect: /conf/etcd.yml:5: clusters[1].name "a": the name is already used by clusters[0]; each cluster needs a unique etcd_cluster label
# expect: /conf/etcd.yml:7: clusters[3].name: the default name "default" is already used by clusters[2]; each cluster needs a unique etcd_cluster label
clusters:
  - {name: a, endpoints: [a]}
  - {name: a, endpoints: [a]}
  - endpoints: [a]
  - endpoints: [a]
