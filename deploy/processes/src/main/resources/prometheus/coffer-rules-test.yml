# The cases for: promtool test rules coffer-rules-test.yml
rule_files: [coffer-rules.yml]
evaluation_interval: 1m
tests:
  - name: An alarm of any kind fires once, although two gateways report it
    interval: 1m
    input_series:
      - {series: 'coffer_alarm_causes{job="coffer", instance="gw-1", kind="of_a_later_release", severity="critical"}', values: 1x30}
      - {series: 'coffer_alarm_causes{job="coffer", instance="gw-1", kind="node_down", severity="warning"}', values: 1x30}
      - {series: 'coffer_alarm_causes{job="coffer", instance="gw-2", kind="of_a_later_release", severity="critical"}', values: 1x30}
      - {series: 'coffer_alarm_causes{job="coffer", instance="gw-2", kind="node_down", severity="warning"}', values: 1x30}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples:
          - {labels: '{alertname="CofferCriticalAlarm"}', value: 1}
          - {labels: '{alertname="CofferWarning"}', value: 1}

  - name: A request for approval fires at once, and only once
    interval: 1m
    input_series:
      - {series: 'coffer_alarm_causes{job="coffer", instance="gw-1", kind="approval_waiting", severity="warning"}', values: 0 1x30}
      - {series: 'coffer_alarms{job="coffer", instance="gw-1", kind="approval_waiting", severity="warning"}', values: 0 1x30}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="CofferProtectedAct"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples:
          - {labels: '{alertname="CofferProtectedAct"}', value: 1}

  - name: An alarm keeps firing while gateways restart and take turns to report it
    interval: 1m
    input_series:
      - {series: 'coffer_alarm_causes{job="coffer", instance="gw-1", kind="of_a_later_release", severity="critical"}', values: 1x30 stale _x5 NaN 1x30}
      - {series: 'coffer_alarm_causes{job="coffer", instance="gw-2", kind="of_a_later_release", severity="critical"}', values: NaN 1x44 stale _x30}
      - {series: 'coffer_alarm_causes{job="coffer", instance="gw-1", kind="node_down", severity="warning"}', values: 1x30 stale _ NaN 1x30}
    promql_expr_test:
      - expr: sum by (alertname) (count_over_time(ALERTS{alertstate="firing"}[29m30s]))
        eval_time: 60m
        exp_samples:
          - {labels: '{alertname="CofferCriticalAlarm"}', value: 30}
          - {labels: '{alertname="CofferWarning"}', value: 30}

  - name: No gateway knows the alarms
    interval: 1m
    input_series:
      - {series: 'coffer_map_revision{job="coffer", instance="meta-1"}', values: 7x15}
      - {series: 'coffer_alarms{job="coffer", instance="gw-1", kind="of_a_later_release", severity="critical"}', values: NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="CofferAlarmsUnknown"}', value: 1}

  - name: Scrapes are too rare, but not those of a store that is added and removed
    interval: 5m
    input_series:
      - {series: 'up{job="coffer", cluster="a", instance="gw-1"}', values: 1 _x2 1 _x2 1 _x2 1 _x2 1 _x2 1 _x2 1}
      - {series: 'up{job="coffer", cluster="b", instance="gw-1"}', values: 1x14 stale}
    promql_expr_test:
      - expr: count by (alertname, cluster) (count_over_time(ALERTS{alertstate="firing", alertname="CofferScrapesTooRare"}[150m]))
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="CofferScrapesTooRare", cluster="a"}', value: 1}

  - name: One process is down
    interval: 1m
    input_series:
      - {series: 'up{job="coffer", instance="data-1"}', values: 0x10}
      - {series: 'up{job="coffer", instance="gw-1"}', values: 1x10}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="CofferProcessDown"}', value: 1}

  - name: All processes are down
    interval: 1m
    input_series:
      - {series: 'up{job="coffer", instance="data-1"}', values: 0x10}
      - {series: 'up{job="coffer", instance="gw-1"}', values: 0x10}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="CofferAllProcessesDown"}', value: 1}

  # The host a-2 is dead, and its cluster knows it. The host b-2 runs, but Prometheus cannot reach it. In the cluster c, a gateway cannot reach a node.
  - name: A dead host fires one alert, and clusters are kept apart
    interval: 1m
    input_series:
      - {series: 'up{job="coffer-x", cluster="a", instance="a-1:9001"}', values: 1x30}
      - {series: 'up{job="coffer-x", cluster="a", instance="a-2:9001"}', values: 0x30}
      - {series: 'coffer_node_scraped{job="coffer-x", cluster="a", instance="a-1"}', values: 1x30}
      - {series: 'coffer_nodes{job="coffer-x", cluster="a", role="metaserver", state="up"}', values: 1x30}
      - {series: 'coffer_nodes{job="coffer-x", cluster="a", role="metaserver", state="down"}', values: 1x30}
      - {series: 'coffer_raft_follower_lag_entries{job="coffer-x", cluster="a", group="1"}', values: 20000x30}
      - {series: 'coffer_alarms{job="coffer-x", cluster="a", kind="node_down", severity="warning"}', values: 1x30}
      - {series: 'coffer_alarms{job="coffer-x", cluster="a", kind="volumes_degraded", severity="warning"}', values: 1x30}
      - {series: 'coffer_alarm_causes{job="coffer-x", cluster="a", kind="host_down", subject="a-2", severity="warning"}', values: 1x30}
      - {series: 'up{job="coffer-x", cluster="b", instance="b-1:9001"}', values: 1x30}
      - {series: 'up{job="coffer-x", cluster="b", instance="b-2:9001"}', values: 0x30}
      - {series: 'coffer_node_scraped{job="coffer-x", cluster="b", instance="b-1"}', values: 1x30}
      - {series: 'coffer_nodes{job="coffer-x", cluster="b", role="metaserver", state="up"}', values: 2x30}
      - {series: 'coffer_node_scraped{job="coffer-x", cluster="c", instance="c-2"}', values: 0x30}
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples:
          - {labels: '{alertname="CofferWarning", cluster="a"}', value: 1}
          - {labels: '{alertname="CofferProcessDown", cluster="b"}', value: 1}
          - {labels: '{alertname="CofferProcessDown", cluster="c"}', value: 1}

  - name: A group has stopped, and a restart does not hide damage or a difference
    interval: 1m
    input_series:
      - {series: 'coffer_metadata_stopped{job="coffer", instance="meta-1", group="1"}', values: 1x60}
      - {series: 'coffer_metadata_damaged{job="coffer", instance="meta-1", group="1"}', values: 1 stale 0x60}
      - {series: 'coffer_metadata_differs{job="coffer", instance="meta-1", group="1"}', values: 1 stale 0x60}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 60m
        exp_samples:
          - {labels: '{alertname="CofferMetadataStopped"}', value: 1}
          - {labels: '{alertname="CofferMetadataDamaged"}', value: 1}
          - {labels: '{alertname="CofferMetadataDiffers"}', value: 1}

  - name: Elections go on
    interval: 1m
    input_series:
      - {series: 'coffer_raft_term{job="coffer", instance="meta-1", group="1"}', values: 1+1x60}
      - {series: 'coffer_raft_term{job="coffer", instance="meta-2", group="1"}', values: 1+1x60}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 50m
        exp_samples:
          - {labels: '{alertname="CofferFrequentElections"}', value: 1}

  - name: A follower stays behind under two leaders
    interval: 1m
    input_series:
      - {series: 'coffer_raft_follower_lag_entries{job="coffer", instance="meta-1", group="1"}', values: 20000x8 0x20}
      - {series: 'coffer_raft_follower_lag_entries{job="coffer", instance="meta-2", group="1"}', values: 0x9 20000x20}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 17m
        exp_samples:
          - {labels: '{alertname="CofferFollowerBehind"}', value: 1}

  - name: The metadata are overloaded, and requests fail
    interval: 1m
    input_series:
      - {series: 'coffer_metadata_turned_away_total{job="coffer", instance="meta-1", group="1"}', values: 0+5x20}
      - {series: 'coffer_s3_requests_seconds_count{job="coffer", instance="gw-1", status="5xx"}', values: 0+5x20}
      - {series: 'coffer_s3_requests_seconds_count{job="coffer", instance="gw-1", status="2xx"}', values: 0+100x20}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="CofferMetadataOverloaded"}', value: 1}
          - {labels: '{alertname="CofferRequestsFailing"}', value: 1}

  - name: One split is undone, and later many
    interval: 1m
    input_series:
      - {series: 'coffer_metadata_splits_undone_total{job="coffer", instance="meta-1"}', values: 0x5 1x34 2+1x20}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 50m
        exp_samples:
          - {labels: '{alertname="CofferSplitsUndone"}', value: 1}

  - name: Disks are full, unopened and corrupt
    interval: 1m
    input_series:
      - {series: 'coffer_backup_given_up_bytes_total{job="coffer", instance="meta-1"}', values: 0 0 4096x20}
      - {series: 'coffer_disks_unopened{job="coffer", instance="data-1"}', values: 1x20}
      - {series: 'coffer_disk_corruptions_total{job="coffer", instance="data-1", path="/disk"}', values: 0 0 1x20}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="CofferBackupDataDeleted"}', value: 1}
          - {labels: '{alertname="CofferDiskUnopened"}', value: 1}
          - {labels: '{alertname="CofferDiskCorruption"}', value: 1}

  - name: A missing disk has only its alarm
    interval: 1m
    input_series:
      - {series: 'coffer_disks_unopened{job="coffer", instance="data-1"}', values: 1x30}
      - {series: 'coffer_alarm_causes{job="coffer", instance="gw-1", kind="disk_missing", severity="warning", subject="data-1:/disk"}', values: 1x30}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples:
          - {labels: '{alertname="CofferWarning"}', value: 1}

  - name: The Vault token of one gateway expires
    interval: 1m
    input_series:
      - {series: 'coffer_vault_token_left_seconds{job="coffer", instance="gw-1"}', values: 200000-60x20}
      - {series: 'coffer_vault_token_left_seconds{job="coffer", instance="gw-2"}', values: 900000-60x20}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="CofferVaultTokenExpiring"}', value: 1}

  - name: The other site of a pair is gone
    interval: 1m
    input_series:
      - {series: 'coffer_pair_unreachable{job="coffer", instance="gw-1"}', values: 0 1x20}
      - {series: 'coffer_pair_behind_seconds{job="coffer", instance="gw-1"}', values: 0+60x20}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="CofferPairUnreachable"}', value: 1}
          - {labels: '{alertname="CofferPairBehind"}', value: 1}

  - name: A share drops the changes of a file
    interval: 1m
    input_series:
      - {series: 'coffer_share_dropped_files_total{job="coffer", instance="files-1", share="scans"}', values: 0 0 1x20}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="CofferShareFilesDropped"}', value: 1}

  - name: A share cannot store a closed file
    interval: 1m
    input_series:
      - {series: 'coffer_share_waiting_files{job="coffer", instance="files-1", share="scans"}', values: 0 0 1x20}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="CofferShareFilesWaiting"}', value: 1}

  - name: An audit destination fails and loses records
    interval: 1m
    input_series:
      - {series: 'coffer_audit_failures_total{job="coffer", instance="gw-1", sink="syslog"}', values: 0+2x20}
      - {series: 'coffer_audit_dropped_total{job="coffer", instance="gw-1", sink="syslog", series="changes"}', values: 0 0 3x20}
      - {series: 'coffer_events_lost_total{job="coffer", instance="gw-1"}', values: 0 0 3x20}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="CofferAuditFailing"}', value: 1}
          - {labels: '{alertname="CofferAuditRecordsLost"}', value: 1}
          - {labels: '{alertname="CofferEventsLost"}', value: 1}

  - name: The Keystone of the cloud does not answer
    interval: 1m
    input_series:
      - {series: 'coffer_keystone_failures_total{job="coffer", instance="gw-1"}', values: 0+5x20}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="CofferKeystoneFailing"}', value: 1}

  - name: A destination of replication does not answer
    interval: 1m
    input_series:
      - {series: 'coffer_job_late_seconds{job="coffer", instance="gw-1", name="replication"}', values: 0+60x20}
      - {series: 'coffer_job_late_seconds{job="coffer", instance="gw-1", name="lifecycle"}', values: 0+60x20}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="CofferReplicationBehind"}', value: 1}

  - name: The remote of a tier does not answer
    interval: 1m
    input_series:
      - {series: 'coffer_tier_failing{job="coffer", instance="gw-1", class="COLD"}', values: 1x20}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="CofferTierFailing"}', value: 1}

  - name: An inventory keeps failing
    interval: 1m
    input_series:
      - {series: 'coffer_inventory_failing{job="coffer", instance="gw-1"}', values: 1x400}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing", alertname="CofferInventoryFailing"})
        eval_time: 370m
        exp_samples:
          - {labels: '{alertname="CofferInventoryFailing"}', value: 1}

  # At minute 21, meta-1, data-1 and gw-1 restart, and meta-2 becomes the leader. Counters begin again at zero.
  - name: Nothing fires through restarts and a change of leader
    interval: 1m
    input_series:
      - {series: 'up{job="coffer", instance="meta-1"}', values: 1x20 0 0 1x60}
      - {series: 'up{job="coffer", instance="data-1"}', values: 1x20 0 0 1x60}
      - {series: 'up{job="coffer", instance="gw-1"}', values: 1x20 0 0 1x60}
      - {series: 'up{job="coffer", instance="meta-2"}', values: 1x80}
      - {series: 'coffer_map_revision{job="coffer", instance="meta-2"}', values: 7x80}
      - {series: 'coffer_alarms{job="coffer", instance="gw-2", kind="node_down", severity="warning"}', values: 0x20 1x4 0x60}
      - {series: 'coffer_alarm_causes{job="coffer", instance="gw-1", kind="of_a_later_release", severity="critical"}', values: 0x20 stale _ NaN 0x60}
      - {series: 'coffer_alarm_causes{job="coffer", instance="gw-2", kind="of_a_later_release", severity="critical"}', values: 0x20 1 0x60}
      - {series: 'coffer_alarm_causes{job="coffer", instance="gw-2", kind="node_down", severity="warning"}', values: 0x20 1x4 0x60}
      - {series: 'coffer_metadata_stopped{job="coffer", instance="meta-1", group="1"}', values: 0x19 1 stale _ 0x60}
      - {series: 'coffer_metadata_damaged{job="coffer", instance="meta-1", group="1"}', values: 0x19 0 stale _ 0x60}
      - {series: 'coffer_metadata_differs{job="coffer", instance="meta-1", group="1"}', values: 0x19 0 stale _ 0x60}
      - {series: 'coffer_raft_term{job="coffer", instance="meta-1", group="1"}', values: 50x20 stale _ 0 56x60}
      - {series: 'coffer_raft_term{job="coffer", instance="meta-2", group="1"}', values: 50x20 53 56x60}
      - {series: 'coffer_raft_follower_lag_entries{job="coffer", instance="meta-1", group="1"}', values: 3x20 stale _ 0x60}
      - {series: 'coffer_raft_follower_lag_entries{job="coffer", instance="meta-2", group="1"}', values: 0x20 15000 30000 45000 20000 3x60}
      - {series: 'coffer_metadata_turned_away_total{job="coffer", instance="meta-2", group="1"}', values: 0x20 40x60}
      - {series: 'coffer_backup_given_up_bytes_total{job="coffer", instance="meta-1"}', values: 4096x20 stale _ 0x60}
      - {series: 'coffer_disks_unopened{job="coffer", instance="data-1"}', values: 0x20 stale _ 2 0x60}
      - {series: 'coffer_disk_corruptions_total{job="coffer", instance="data-1", path="/disk"}', values: 3x20 stale _ 0x60}
      - {series: 'coffer_vault_token_left_seconds{job="coffer", instance="gw-1"}', values: 900000x20 stale _ NaN 900000x60}
      - {series: 'coffer_audit_failures_total{job="coffer", instance="gw-1", sink="syslog"}', values: 9x20 stale _ 0 1x60}
      - {series: 'coffer_audit_dropped_total{job="coffer", instance="gw-1", sink="syslog", series="changes"}', values: 3x20 stale _ 0x60}
      - {series: 'coffer_s3_requests_seconds_count{job="coffer", instance="gw-2", status="5xx"}', values: 0x20 30 60x60}
      - {series: 'coffer_s3_requests_seconds_count{job="coffer", instance="gw-2", status="2xx"}', values: 0+100x80}
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[80m])
        eval_time: 80m
        exp_samples: []
