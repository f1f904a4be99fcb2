# expect: /conf/etcd.yml:4: clusters[0].tls.ca_file "/empty": no PEM certificate found; if the file is DER, convert it with openssl x509 -inform der
clusters:
  - endpoints: [https://a]
    tls: { ca_file: /empty }
