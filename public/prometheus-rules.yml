# Example alerting rules for Slipway's /metrics. They assume a scrape job named `slipway`.
groups:
  - name: slipway
    rules:
      - alert: SlipwayDown
        expr: up{job="slipway"} == 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: Slipway can't be scraped, so its own alerts may not arrive either.
      - alert: SlipwayWatchStale
        expr: time() - slipway_cluster_checked_timestamp_seconds > 300
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "Slipway hasn't checked {{ $labels.cluster }} for five minutes."
      - alert: SlipwayAlertsUndelivered
        expr: slipway_alert_channel_failing == 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "Slipway can't deliver alerts to {{ $labels.channel }}."
      - alert: SlipwayDiskAlmostFull
        expr: slipway_data_available_bytes < 2 * 1024 ^ 3
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: Slipway's data folder has less than 2 GiB left.
      - alert: SlipwayBackupFailed
        expr: slipway_own_backup_failed == 1
        labels: { severity: warning }
        annotations:
          summary: The last backup of Slipway's own data failed.
      - alert: SlipwayBackupOld
        expr: time() - slipway_own_backup_last_success_timestamp_seconds > 8 * 86400
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: Slipway's own data has no backup from the last eight days.

  - name: slipway-clusters
    rules:
      # For your own rules: 1 while the cluster is muted or an operation runs.
      - record: plan_id:slipway_cluster_silenced:max
        expr: max by (plan_id) (slipway_cluster_operation_running == 1 or slipway_cluster_muted == 1)
      - alert: ClusterCapabilityDown
        expr: >-
          slipway_capability_state{state="down"} == 1
          unless on (plan_id, capability) slipway_capability_explained == 1
          unless on (plan_id) slipway_cluster_muted == 1
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.cluster }}: {{ $labels.capability }} is down."
      - alert: ClusterHostDown
        expr: >-
          slipway_host_up == 0
          unless on (plan_id, host) slipway_host_planned == 1
          unless on (plan_id) slipway_cluster_muted == 1
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.cluster }}: host {{ $labels.host }} is down."
      - alert: ClusterStateUnknown
        expr: >-
          slipway_cluster_state{state="unknown"} == 1
          unless on (plan_id) slipway_capability_explained{capability="kubernetes-api"} == 1
          unless on (plan_id) slipway_cluster_muted == 1
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "Slipway can't read {{ $labels.cluster }}."
      - alert: ClusterDegraded
        expr: >-
          slipway_capability_state{state="degraded"} == 1
          unless on (plan_id, capability) slipway_capability_explained == 1
          unless on (plan_id) slipway_cluster_muted == 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.cluster }}: {{ $labels.capability }} is degraded."
      - alert: ClusterDiskFilling
        expr: slipway_disk_used_bytes / slipway_disk_size_bytes > 0.8 or slipway_disk_inodes_used_ratio > 0.8
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.cluster }}: {{ $labels.host }} {{ $labels.name }} is {{ $value | humanizePercentage }} full."
      - alert: ClusterCertificateExpiring
        expr: min by (cluster, plan_id) (slipway_certificate_expiry_timestamp_seconds) - time() < 21 * 86400
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.cluster }}: a certificate expires within three weeks."
      - alert: ClusterBackupOld
        expr: time() - slipway_backup_last_success_timestamp_seconds > 2 * 86400
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.cluster }} has no backup from the last two days."
      - alert: ClusterVolumeBackupDegraded
        expr: slipway_backup_volume_degraded == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.cluster }}: {{ $labels.volume }} was backed up with a weaker method ({{ $labels.reason }})."
      - alert: ClusterBackupTargetMissing
        expr: slipway_backup_volumes_without_target > 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.cluster }} has application volumes, but no backup target."
      - alert: ClusterClaimTerminating
        expr: slipway_claims_terminating > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.cluster }}: a claim that is in use was deleted. Do not restart its pod."
