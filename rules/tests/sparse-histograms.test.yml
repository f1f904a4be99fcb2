# The alerts on etcd's histograms, for a scrape job that keeps only the buckets and for members that are almost idle.
rule_files: [../etcd-server.rules.yml]
evaluation_interval: 15s
tests:
  - name: 'With only the buckets, a slow disk pages on time and one hiccup of 10s does not'
    interval: 15s
    input_series:
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="hiccup",job="etcd",le="0.256"}', values: '0+20x8 165+20x30' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="hiccup",job="etcd",le="0.512"}', values: '0+20x8 165+20x30' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="hiccup",job="etcd",le="1.024"}', values: '0+20x39' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="hiccup",job="etcd",le="+Inf"}', values: '0+20x39' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="slow",job="etcd",le="0.256"}', values: '0+20x8 160x30' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="slow",job="etcd",le="0.512"}', values: '0+20x8 160x30' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="slow",job="etcd",le="1.024"}', values: '0+20x39' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="slow",job="etcd",le="+Inf"}', values: '0+20x39' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="hiccup",job="etcd",le="0.256"}', values: '0+20x8 165+20x30' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="hiccup",job="etcd",le="0.512"}', values: '0+20x8 165+20x30' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="hiccup",job="etcd",le="1.024"}', values: '0+20x39' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="hiccup",job="etcd",le="+Inf"}', values: '0+20x39' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="slow",job="etcd",le="0.256"}', values: '0+20x8 160x30' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="slow",job="etcd",le="0.512"}', values: '0+20x8 160x30' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="slow",job="etcd",le="1.024"}', values: '0+20x39' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="slow",job="etcd",le="+Inf"}', values: '0+20x39' }
    promql_expr_test:
      - expr: 'group by (alertname, instance) (last_over_time(ALERTS{alertname=~"EtcdWalFsyncSlow|EtcdBackendCommitSlow",alertstate="firing",severity="critical"}[1h]))'
        eval_time: 4m15s
        exp_samples:
          - { labels: '{alertname="EtcdWalFsyncSlow",instance="slow"}', value: 1 }
          - { labels: '{alertname="EtcdBackendCommitSlow",instance="slow"}', value: 1 }
      - expr: 'group by (alertname, instance) (last_over_time(ALERTS{alertname=~"EtcdWalFsyncSlow|EtcdBackendCommitSlow",alertstate="firing",severity="critical"}[1h]))'
        eval_time: 9m
        exp_samples:
          - { labels: '{alertname="EtcdWalFsyncSlow",instance="slow"}', value: 1 }
          - { labels: '{alertname="EtcdBackendCommitSlow",instance="slow"}', value: 1 }
  - name: 'With only the buckets, steady 40ms operations and 300ms round trips warn, and those in the bucket of the threshold do not'
    interval: 15s
    input_series:
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="unknown",job="etcd",le="0.016"}', values: '0x44' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="unknown",job="etcd",le="0.032"}', values: '0+20x44' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="unknown",job="etcd",le="0.064"}', values: '0+20x44' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="unknown",job="etcd",le="+Inf"}', values: '0+20x44' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="slow",job="etcd",le="0.016"}', values: '0x44' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="slow",job="etcd",le="0.032"}', values: '0x44' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="slow",job="etcd",le="0.064"}', values: '0+20x44' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="slow",job="etcd",le="+Inf"}', values: '0+20x44' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="unknown",job="etcd",le="0.016"}', values: '0x44' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="unknown",job="etcd",le="0.032"}', values: '0+20x44' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="unknown",job="etcd",le="0.064"}', values: '0+20x44' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="unknown",job="etcd",le="+Inf"}', values: '0+20x44' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="slow",job="etcd",le="0.016"}', values: '0x44' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="slow",job="etcd",le="0.032"}', values: '0x44' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="slow",job="etcd",le="0.064"}', values: '0+20x44' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="slow",job="etcd",le="+Inf"}', values: '0+20x44' }
      - { series: 'etcd_network_peer_round_trip_time_seconds_bucket{instance="unknown",job="etcd",le="0.1024"}', values: '0x44' }
      - { series: 'etcd_network_peer_round_trip_time_seconds_bucket{instance="unknown",job="etcd",le="0.2048"}', values: '0+20x44' }
      - { series: 'etcd_network_peer_round_trip_time_seconds_bucket{instance="unknown",job="etcd",le="0.4096"}', values: '0+20x44' }
      - { series: 'etcd_network_peer_round_trip_time_seconds_bucket{instance="unknown",job="etcd",le="+Inf"}', values: '0+20x44' }
      - { series: 'etcd_network_peer_round_trip_time_seconds_bucket{instance="slow",job="etcd",le="0.1024"}', values: '0x44' }
      - { series: 'etcd_network_peer_round_trip_time_seconds_bucket{instance="slow",job="etcd",le="0.2048"}', values: '0x44' }
      - { series: 'etcd_network_peer_round_trip_time_seconds_bucket{instance="slow",job="etcd",le="0.4096"}', values: '0+20x44' }
      - { series: 'etcd_network_peer_round_trip_time_seconds_bucket{instance="slow",job="etcd",le="+Inf"}', values: '0+20x44' }
    promql_expr_test:
      - expr: 'group by (alertname, instance) (last_over_time(ALERTS{alertname=~"EtcdWalFsyncSlow|EtcdBackendCommitSlow|EtcdPeerNetworkSlow",alertstate="firing",severity="warning"}[1h]))'
        eval_time: 10m15s
        exp_samples:
          - { labels: '{alertname="EtcdWalFsyncSlow",instance="slow"}', value: 1 }
          - { labels: '{alertname="EtcdBackendCommitSlow",instance="slow"}', value: 1 }
          - { labels: '{alertname="EtcdPeerNetworkSlow",instance="slow"}', value: 1 }
  - name: 'One slow operation on an idle member does not page'
    interval: 15s
    input_series:
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="idle",job="etcd",le="0.256"}', values: '5x40' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="idle",job="etcd",le="0.512"}', values: '5x40' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="idle",job="etcd",le="1.024"}', values: '5x8 6x31' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="idle",job="etcd",le="+Inf"}', values: '5x8 6x31' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{instance="idle",job="etcd"}', values: '5x8 6x31' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_sum{instance="idle",job="etcd"}', values: '0x8 0.6x31' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="idle",job="etcd",le="0.256"}', values: '5x40' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="idle",job="etcd",le="0.512"}', values: '5x40' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="idle",job="etcd",le="1.024"}', values: '5x8 6x31' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="idle",job="etcd",le="+Inf"}', values: '5x8 6x31' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_count{instance="idle",job="etcd"}', values: '5x8 6x31' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_sum{instance="idle",job="etcd"}', values: '0x8 0.6x31' }
    promql_expr_test:
      - expr: 'group by (alertname, instance) (last_over_time(ALERTS{alertname=~"EtcdWalFsyncSlow|EtcdBackendCommitSlow",alertstate="firing",severity="critical"}[1h]))'
        eval_time: 10m
        exp_samples: []
  - name: 'A disk that stalls every minute pages although each stall is only 1.25% of the fsyncs'
    interval: 15s
    input_series:
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="stalls",job="etcd",le="0.001"}', values: '0 95 195 295 395 490 590 690 790 885 985 1085 1185 1280 1380 1480 1580 1675 1775 1875 1975 2070 2170 2270 2370' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="stalls",job="etcd",le="0.512"}', values: '0 95 195 295 395 490 590 690 790 885 985 1085 1185 1280 1380 1480 1580 1675 1775 1875 1975 2070 2170 2270 2370' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="stalls",job="etcd",le="1.024"}', values: '0+100x24' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="stalls",job="etcd",le="+Inf"}', values: '0+100x24' }
    promql_expr_test:
      - expr: 'group by (alertname, instance) (last_over_time(ALERTS{alertname=~"EtcdWalFsyncSlow",alertstate="firing",severity="critical"}[1h]))'
        eval_time: 6m
        exp_samples:
          - { labels: '{alertname="EtcdWalFsyncSlow",instance="stalls"}', value: 1 }
