# The DaemonSet passes the local member's endpoint as a flag. The other members are discovered.
clusters:
  - name: prod
    discover: true
    tls:
      ca_file: /pki/ca.crt
      cert_file: /pki/healthcheck-client.crt
      key_file: /pki/healthcheck-client.key
