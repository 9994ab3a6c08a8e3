# Alert rules for Coffer. Give each store its own scrape job, with a name that begins with "coffer".
# The annotation "runbook" names the section of the manual that says what to do.
# Test changes with: promtool test rules coffer-rules-test.yml
groups:
  - name: coffer
    rules:
      - alert: CofferCriticalAlarm
        expr: max by (job, kind) (max_over_time(coffer_alarms{severity="critical"}[1m]) > 0)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: 'The cluster has the critical alarm {{ $labels.kind }}.'
          runbook: docs/operate/alerts.md#coffercriticalalarm

      - alert: CofferWarning
        expr: max by (job, kind) (max_over_time(coffer_alarms{severity="warning"}[5m]) > 0)
        for: 20m
        labels: {severity: warning}
        annotations:
          summary: 'The cluster has the alarm {{ $labels.kind }}.'
          runbook: docs/operate/alerts.md#cofferwarning

      - alert: CofferAlarmsUnknown
        expr: count by (job) (coffer_map_revision) unless count by (job) (coffer_alarms >= 0)
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: 'No gateway reports the alarms of the cluster.'
          runbook: docs/operate/alerts.md#cofferalarmsunknown

      - alert: CofferProcessDown
        expr: up{job=~"coffer.*"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Prometheus cannot scrape {{ $labels.instance }}.'
          runbook: docs/operate/alerts.md#cofferprocessdown

      - alert: CofferAllProcessesDown
        expr: max by (job) (up{job=~"coffer.*"}) == 0
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: 'No process of the store answers.'
          runbook: docs/operate/alerts.md#cofferallprocessesdown

      - alert: CofferMetadataStopped
        expr: coffer_metadata_stopped > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: 'The metadata group {{ $labels.group }} has stopped on {{ $labels.instance }}.'
          runbook: docs/operate/alerts.md#coffermetadatastopped

      - alert: CofferMetadataDamaged
        expr: max_over_time(coffer_metadata_damaged[1d]) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'The metadata group {{ $labels.group }} was damaged on {{ $labels.instance }}.'
          runbook: docs/operate/alerts.md#coffermetadatadamaged

      - alert: CofferMetadataDiffers
        expr: max_over_time(coffer_metadata_differs[7d]) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'The metadata group {{ $labels.group }} differs on {{ $labels.instance }}.'
          runbook: docs/operate/alerts.md#coffermetadatadiffers

      - alert: CofferFrequentElections
        expr: max by (job, group) (max_over_time(coffer_raft_term[10m])) - max by (job, group) (max_over_time(coffer_raft_term[10m] offset 10m)) > 3
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: 'The metadata group {{ $labels.group }} keeps electing leaders.'
          runbook: docs/operate/alerts.md#cofferfrequentelections

      - alert: CofferFollowerBehind
        expr: max by (job, group) (max_over_time(coffer_raft_follower_lag_entries[2m])) > 10000
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'A member of the metadata group {{ $labels.group }} is falling behind.'
          runbook: docs/operate/alerts.md#cofferfollowerbehind

      - alert: CofferMetadataOverloaded
        expr: sum by (job) (rate(coffer_metadata_turned_away_total[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'The metadata refuse commands because of overload.'
          runbook: docs/operate/alerts.md#coffermetadataoverloaded

      - alert: CofferSplitsUndone
        expr: sum by (job) (increase(coffer_metadata_splits_undone_total[30m])) >= 3
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'Splits of metadata groups are undone repeatedly.'
          runbook: docs/operate/alerts.md#coffersplitsundone

      - alert: CofferBackupDataDeleted
        expr: sum by (job) (increase(coffer_backup_given_up_bytes_total[1h])) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'Data of the newest backup were deleted for lack of space.'
          runbook: docs/operate/alerts.md#cofferbackupdatadeleted

      - alert: CofferDiskUnopened
        expr: coffer_disks_unopened > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'A configured disk of {{ $labels.instance }} cannot be opened.'
          runbook: docs/operate/alerts.md#cofferdiskunopened

      - alert: CofferDiskCorruption
        expr: increase(coffer_disk_corruptions_total[1h]) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'The disk {{ $labels.path }} of {{ $labels.instance }} has returned corrupt data.'
          runbook: docs/operate/alerts.md#cofferdiskcorruption

      - alert: CofferVaultTokenExpiring
        expr: min by (job) (coffer_vault_token_left_seconds < 3 * 86400)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'The Vault token expires within three days.'
          runbook: docs/operate/alerts.md#coffervaulttokenexpiring

      - alert: CofferKeystoneFailing
        expr: sum by (job) (increase(coffer_keystone_failures_total[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'The Keystone of the cloud does not answer.'
          runbook: docs/operate/alerts.md#cofferkeystonefailing

      - alert: CofferAuditFailing
        expr: sum by (job, sink) (increase(coffer_audit_failures_total[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'The audit destination {{ $labels.sink }} is failing.'
          runbook: docs/operate/alerts.md#cofferauditfailing

      - alert: CofferAuditRecordsLost
        expr: sum by (job, sink) (increase(coffer_audit_dropped_total{series="changes"}[1h])) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'The audit destination {{ $labels.sink }} has lost records of changes.'
          runbook: docs/operate/alerts.md#cofferauditrecordslost

      - alert: CofferTierFailing
        expr: max by (job, class) (coffer_tier_failing) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The tier of the storage class {{ $labels.class }} cannot be used.'
          runbook: docs/operate/alerts.md#coffertierfailing

      - alert: CofferEventsLost
        expr: sum by (job) (increase(coffer_events_lost_total[1h])) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'A target of event notifications has missed changes.'
          runbook: docs/operate/alerts.md#coffereventslost

      - alert: CofferReplicationBehind
        expr: max by (job, name) (coffer_job_late_seconds{name=~"replication|adoption"}) > 540
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'The {{ $labels.name }} of a bucket has been held up for ten minutes.'
          runbook: docs/operate/alerts.md#cofferreplicationbehind

      - alert: CofferInventoryFailing
        expr: sum by (job) (coffer_inventory_failing) > 0
        for: 6h
        labels: {severity: warning}
        annotations:
          summary: 'The reports of an inventory have failed for six hours.'
          runbook: docs/operate/alerts.md#cofferinventoryfailing

      - alert: CofferPairUnreachable
        expr: max by (job) (coffer_pair_unreachable) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The other site of the pair does not answer.'
          runbook: docs/operate/alerts.md#cofferpairunreachable

      - alert: CofferPairBehind
        expr: max by (job) (coffer_pair_behind_seconds) > 600
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'Changes of identities or buckets have not reached the other site of the pair for ten minutes.'
          runbook: docs/operate/alerts.md#cofferpairbehind

      - alert: CofferShareFilesDropped
        expr: increase(coffer_share_dropped_files_total[1h]) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'The share {{ $labels.share }} on {{ $labels.instance }} could not store the changes of a file.'
          runbook: docs/operate/alerts.md#coffersharefilesdropped

      - alert: CofferRequestsFailing
        expr: sum by (job) (rate(coffer_s3_requests_seconds_count{status="5xx"}[5m])) / sum by (job) (rate(coffer_s3_requests_seconds_count[5m])) > 0.01
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'More than 1% of the S3 requests fail.'
          runbook: docs/operate/alerts.md#cofferrequestsfailing
