# Alert rules for Coffer. One copy serves all stores, which the labels "job" and "cluster" keep apart. A job's name must contain "coffer".
# The annotation "description" is generated from the section of the manual that "runbook" names. "runbook_url" opens that section on a running host.
# Scrapes may be five minutes apart. A shorter range can then be empty, so the latest sample stands beside it.
# A rate needs two samples, so one over less than ten minutes takes them from a subquery.
# Test changes with: promtool test rules coffer-rules-test.yml
groups:
  - name: coffer
    rules:
      # One cause fires one alert.
      - alert: CofferCriticalAlarm
        expr: >-
          max by (job, cluster, kind, subject) (max_over_time(coffer_alarm_causes{severity="critical"}[1m]) > 0 or coffer_alarm_causes{severity="critical"} > 0)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: 'The cluster has the critical alarm {{ $labels.kind }}{{ with $labels.subject }} for {{ . }}{{ end }}.'
          description: 'A critical alarm has lasted for about two minutes, and the label `kind` names it. Act now: `coffer admin health` shows its subject and the remedy. For `metadata_unreachable` that command fails too; start the metaservers that are down, or recover the cluster.'
          runbook: docs/operate/alerts.md#coffercriticalalarm
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#coffercriticalalarm'

      - alert: CofferWarning
        expr: >-
          max by (job, cluster, kind, subject) (max_over_time(coffer_alarm_causes{severity="warning", kind!~"approval_waiting|protection_weakened"}[5m]) > 0)
        for: 20m
        labels: {severity: warning}
        annotations:
          summary: 'The cluster has the alarm {{ $labels.kind }}{{ with $labels.subject }} for {{ . }}{{ end }}.'
          description: 'A warning has lasted for more than 15 minutes, which is longer than a restart takes. `coffer admin health` shows its subject and the remedy, and the list of alarms links to the procedures.'
          runbook: docs/operate/alerts.md#cofferwarning
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#cofferwarning'

      - alert: CofferProtectedAct
        expr: max by (job, cluster, kind) (max_over_time(coffer_alarm_causes{kind=~"approval_waiting|protection_weakened"}[5m]) > 0)
        labels: {severity: warning}
        annotations:
          summary: 'The cluster has the alarm {{ $labels.kind }}.'
          description: 'Somebody has asked for the approval of a protected act, or has weakened the store''s protection. `coffer admin health` names the sender and the act. If it was not intended, veto or undo it, and disable the key. This alert fires at once, but only once for all acts of a period, whereas alarm messages name each.'
          runbook: docs/operate/alerts.md#cofferprotectedact
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#cofferprotectedact'

      - alert: CofferAlarmsUnknown
        expr: count by (job, cluster) (coffer_map_revision) unless count by (job, cluster) (coffer_alarms >= 0)
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: 'No gateway reports the alarms of the cluster.'
          description: 'No gateway has reported alarms for ten minutes, so the first three rules cannot fire. Check that a gateway runs and that Prometheus scrapes it, and search its log for the job `alarms`.'
          runbook: docs/operate/alerts.md#cofferalarmsunknown
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#cofferalarmsunknown'

      - alert: CofferScrapesTooRare
        # A job that was added or removed has that few samples for less than an hour.
        expr: max by (job, cluster) (count_over_time(up{job=~".*coffer.*"}[1h])) < 12
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: 'Prometheus scrapes the store too rarely for its alerts.'
          description: 'Scrapes are more than five minutes apart. Prometheus drops a series from its results after that time, so other alerts may never fire. Lower the job''s `scrape_interval`, or `monitoring.serviceMonitor.interval` in the Helm chart.'
          runbook: docs/operate/alerts.md#cofferscrapestoorare
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#cofferscrapestoorare'

      - alert: CofferProcessDown
        # A target is not missed while every node that the cluster counts as up is scraped: its host has an alarm, or has left the cluster.
        expr: >-
          up{job=~".*coffer.*"} == 0
          and on (job, cluster) max by (job, cluster) (up{job=~".*coffer.*"}) == 1
          unless on (job, cluster) sum by (job, cluster) (coffer_node_scraped) >= sum by (job, cluster) (max by (job, cluster, role) (coffer_nodes{state="up"}))
          or coffer_node_scraped == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Prometheus cannot scrape {{ $labels.instance }}.'
          description: 'Prometheus has had no metrics of a host or process for five minutes. Start it, or check the network, its `admin.address` and `admin.console.metrics-from`. With the configuration of `scrape-config`, a host that the cluster knows to be down has only its alarm.'
          runbook: docs/operate/alerts.md#cofferprocessdown
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#cofferprocessdown'

      - alert: CofferAllProcessesDown
        expr: max by (job, cluster) (up{job=~".*coffer.*"}) == 0
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: 'No process of the store answers.'
          description: 'No process has answered for three minutes, so the store is down or Prometheus is cut off from it. Check the network, and start the processes.'
          runbook: docs/operate/alerts.md#cofferallprocessesdown
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#cofferallprocessesdown'

      - alert: CofferMetadataStopped
        expr: coffer_metadata_stopped > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: 'The metadata group {{ $labels.group }} has stopped on {{ $labels.instance }}.'
          description: 'A metadata group has stopped on one server, whose log gives the reason. It resumes automatically after a full disk, and needs a restart after other failures. See also a group that stops at an entry.'
          runbook: docs/operate/alerts.md#coffermetadatastopped
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#coffermetadatastopped'

      - alert: CofferMetadataDamaged
        expr: max_over_time(coffer_metadata_damaged[1d]) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'The metadata group {{ $labels.group }} was damaged on {{ $labels.instance }}.'
          description: 'A disk had damaged metadata within the last day. Check the disk even if the damage has been repaired.'
          runbook: docs/operate/alerts.md#coffermetadatadamaged
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#coffermetadatadamaged'

      - alert: CofferMetadataDiffers
        expr: max_over_time(coffer_metadata_differs[7d]) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'The metadata group {{ $labels.group }} differs on {{ $labels.instance }}.'
          description: 'The members of a group differ. A restart resets the metric but fixes nothing, so the alert stays for a week.'
          runbook: docs/operate/alerts.md#coffermetadatadiffers
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#coffermetadatadiffers'

      - alert: CofferFrequentElections
        expr: max by (job, cluster, group) (max_over_time(coffer_raft_term[10m])) - max by (job, cluster, group) (max_over_time(coffer_raft_term[10m] offset 10m)) > 3
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: 'The metadata group {{ $labels.group }} keeps electing leaders.'
          description: 'For half an hour, a group has had more than three elections in every ten minutes. Look for slow disks, long pauses and network faults on the metaservers.'
          runbook: docs/operate/alerts.md#cofferfrequentelections
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#cofferfrequentelections'

      - alert: CofferFollowerBehind
        expr: >-
          max by (job, cluster, group) (max_over_time(coffer_raft_follower_lag_entries[2m]) or coffer_raft_follower_lag_entries) > 10000
          unless on (job, cluster) coffer_nodes{role="metaserver", state!="up"} > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'A member of the metadata group {{ $labels.group }} is falling behind.'
          description: 'A follower has lacked more than 10,000 entries for a quarter of an hour. The server with the lowest `coffer_metadata_applied_index` of that group has a slow disk or network.'
          runbook: docs/operate/alerts.md#cofferfollowerbehind
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#cofferfollowerbehind'

      - alert: CofferMetadataOverloaded
        expr: sum by (job, cluster) (rate(coffer_metadata_turned_away_total[6m:1m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'The metadata refuse commands because of overload.'
          description: 'Clients get `SlowDown` because the metadata cannot keep up. Find the busy client with `coffer admin trace` and give it a rate limit, or give the metaservers faster disks.'
          runbook: docs/operate/alerts.md#coffermetadataoverloaded
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#coffermetadataoverloaded'

      - alert: CofferSplitsUndone
        expr: sum by (job, cluster) (increase(coffer_metadata_splits_undone_total[30m])) >= 3
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'Splits of metadata groups are undone repeatedly.'
          description: 'At least three splits of metadata groups were undone within half an hour, and each has paused its group. The log of the group''s leader has the reason after "is undone". Look for metaservers that are down or have a slow or full disk.'
          runbook: docs/operate/alerts.md#coffersplitsundone
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#coffersplitsundone'

      - alert: CofferBackupDataDeleted
        expr: sum by (job, cluster) (increase(coffer_backup_given_up_bytes_total[1h])) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'Data of the newest backup were deleted for lack of space.'
          description: 'Data that were kept for the newest backup were deleted for lack of space. Create a new backup, and add disks.'
          runbook: docs/operate/alerts.md#cofferbackupdatadeleted
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#cofferbackupdatadeleted'

      - alert: CofferDiskUnopened
        # The alert is silent while an alarm names such a disk.
        expr: coffer_disks_unopened > 0 unless on (job, cluster) coffer_alarm_causes{kind=~"disk_(failed|missing|unusable)"} > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'A configured disk of {{ $labels.instance }} cannot be opened.'
          description: 'A configured disk is not mounted, belongs to another node or cannot be opened. The dataserver''s log names it. Mount it, or replace it.'
          runbook: docs/operate/alerts.md#cofferdiskunopened
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#cofferdiskunopened'

      - alert: CofferDiskCorruption
        expr: increase(coffer_disk_corruptions_total[1h]) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'The disk {{ $labels.path }} of {{ $labels.instance }} has returned corrupt data.'
          description: 'A disk has returned corrupt data within the last hour. Repair rebuilds the chunks. If the alert recurs, drain and replace the disk.'
          runbook: docs/operate/alerts.md#cofferdiskcorruption
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#cofferdiskcorruption'

      - alert: CofferVaultTokenExpiring
        expr: min by (job, cluster) (coffer_vault_token_left_seconds < 3 * 86400)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'The Vault token expires within three days.'
          description: 'Vault needs a new token. Gateways that start after its expiry cannot read encrypted objects. Lower the threshold if your tokens are issued for less time and renewed.'
          runbook: docs/operate/alerts.md#coffervaulttokenexpiring
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#coffervaulttokenexpiring'

      - alert: CofferKeystoneFailing
        expr: sum by (job, cluster) (increase(coffer_keystone_failures_total[6m:1m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'The Keystone of the cloud does not answer.'
          description: 'The users of an OpenStack cloud get 503. The gateway''s log says whether Keystone is unreachable, or refuses the service user''s password or role.'
          runbook: docs/operate/alerts.md#cofferkeystonefailing
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#cofferkeystonefailing'

      - alert: CofferAuditFailing
        expr: sum by (job, cluster, sink) (increase(coffer_audit_failures_total[6m:1m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'The audit destination {{ $labels.sink }} is failing.'
          description: 'A destination of the audit log keeps failing, and the logs of the gateways give the reason. Restore it before its queue is full.'
          runbook: docs/operate/alerts.md#cofferauditfailing
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#cofferauditfailing'

      - alert: CofferAuditRecordsLost
        expr: sum by (job, cluster, sink) (increase(coffer_audit_dropped_total{series="changes"}[1h])) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'The audit destination {{ $labels.sink }} has lost records of changes.'
          description: 'Records of changes were dropped. Restore the destination, and take the missing records from another one.'
          runbook: docs/operate/alerts.md#cofferauditrecordslost
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#cofferauditrecordslost'

      - alert: CofferTierFailing
        expr: max by (job, cluster, class) (coffer_tier_failing) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The tier of the storage class {{ $labels.class }} cannot be used.'
          description: 'A storage class cannot be looked after, and `coffer admin tier list` shows the cause. If its remote does not answer, its objects cannot be read. After a restore of the metadata, take the tier over.'
          runbook: docs/operate/alerts.md#coffertierfailing
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#coffertierfailing'

      - alert: CofferEventsLost
        expr: sum by (job, cluster) (increase(coffer_events_lost_total[1h])) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'A target of event notifications has missed changes.'
          description: 'Changes were dropped from a backlog before a target had them. The log of a gateway names the bucket and the target. Have its consumer list the bucket, and raise `event limit`.'
          runbook: docs/operate/alerts.md#coffereventslost
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#coffereventslost'

      - alert: CofferReplicationBehind
        expr: max by (job, cluster, name) (coffer_job_late_seconds{name=~"replication|adoption"}) > 540
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'The {{ $labels.name }} of a bucket has been held up for ten minutes.'
          description: 'A change has not reached a destination for ten minutes, or an adoption cannot use its old store. `coffer admin replication status` and `adopt status` name the bucket and the cause. The first copy of a large bucket also raises this alert, because the destination is incomplete until then.'
          runbook: docs/operate/alerts.md#cofferreplicationbehind
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#cofferreplicationbehind'

      - alert: CofferInventoryFailing
        expr: sum by (job, cluster) (coffer_inventory_failing) > 0
        for: 6h
        labels: {severity: warning}
        annotations:
          summary: 'The reports of an inventory have failed for six hours.'
          description: 'The reports of an inventory have failed for six hours. `coffer admin inventory list` shows the cause, which is often the quota or the policy of the destination. Remove it, and order a report with `inventory run`.'
          runbook: docs/operate/alerts.md#cofferinventoryfailing
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#cofferinventoryfailing'

      - alert: CofferPairUnreachable
        expr: max by (job, cluster) (coffer_pair_unreachable) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The other site of the pair does not answer.'
          description: 'The paired cluster has not answered for five minutes. `coffer admin pair status` shows the reason. If that cluster is lost, fail over.'
          runbook: docs/operate/alerts.md#cofferpairunreachable
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#cofferpairunreachable'

      - alert: CofferPairBehind
        expr: max by (job, cluster) (coffer_pair_behind_seconds) > 600
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'Changes of identities or buckets have not reached the other site of the pair for ten minutes.'
          description: 'Changes of identities or buckets have been waiting or refused for ten minutes, so a revoked key may still work in the paired cluster. `coffer admin pair status` names the refused ones.'
          runbook: docs/operate/alerts.md#cofferpairbehind
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#cofferpairbehind'

      - alert: CofferShareFilesDropped
        expr: increase(coffer_share_dropped_files_total[1h]) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'The share {{ $labels.share }} on {{ $labels.instance }} could not store the changes of a file.'
          description: 'Within the last hour, an SMB or NFS file share has dropped changes that it could not store, and a program on Windows may not have noticed. `journalctl -u coffer-share` names the files and the cause. Remove the cause, and have them saved again.'
          runbook: docs/operate/alerts.md#coffersharefilesdropped
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#coffersharefilesdropped'

      - alert: CofferShareFilesWaiting
        expr: coffer_share_waiting_files > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'The share {{ $labels.share }} on {{ $labels.instance }} has files that wait to be stored.'
          description: 'An SMB or NFS file share could not store closed files for ten minutes, and a program on Windows may not have noticed. It keeps them on its host and tries again. `journalctl -u coffer-share` names the files and the cause. Remove the cause.'
          runbook: docs/operate/alerts.md#coffersharefileswaiting
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#coffersharefileswaiting'

      - alert: CofferRequestsFailing
        expr: sum by (job, cluster) (rate(coffer_s3_requests_seconds_count{status="5xx"}[6m:1m])) / sum by (job, cluster) (rate(coffer_s3_requests_seconds_count[6m:1m])) > 0.01
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'More than 1% of the S3 requests fail.'
          description: 'More than 1% of the S3 requests have ended with a status from 500 for ten minutes. `coffer admin trace --errors` shows the reasons. The `SlowDown` of a rate limit counts too.'
          runbook: docs/operate/alerts.md#cofferrequestsfailing
          runbook_url: '{{ with query "coffer_runbooks_info" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}file:///opt/coffer/docs/operate/alerts.md{{ end }}#cofferrequestsfailing'
