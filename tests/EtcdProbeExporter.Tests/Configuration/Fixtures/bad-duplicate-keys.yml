# expect: /conf/etcd.yml:6: endpoints: duplicate key
# expect: /conf/etcd.yml:9: interval: duplicate key
clusters:
  - name: a
    endpoints: [a]
    endpoints: [b, {c: d}]
    probe:
      interval: 4s
      interval: 5s
