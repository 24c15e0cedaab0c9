# Sends one notification for one cause. configure-alerts.sh adds the receivers. See docs/operators/fog-monitoring.md.
route:
  receiver: operator
  group_by: [alertname]
  routes:
    - matchers: [alertname = Heartbeat]
      receiver: heartbeat
      group_wait: 0s
      group_interval: 1m
      repeat_interval: 1m
    - matchers: [alertname = FiredRecently]
      receiver: nobody
    # A symptom can fire before its cause, so it waits until the cause has had the time to mute it.
    - matchers: ['alertname =~ "FogBackupFailed|RecoveryDatabaseConnectionsAreLost"']
      group_wait: 20m
    - matchers: ['alertname =~ "ServerCannotAnswer|ViewIsStuck|FogLedgerIsBehind|ReportsRunOut|ServedReportHasExpired"']
      group_wait: 2m
    - matchers: ['alertname =~ "NoIngestServerIsActive|IngestIsBehind|WatcherReadsNoArchive"']
      group_wait: 90s

# The label `cause` comes from FiredRecently in paging-rules.yaml. No alert may mute its own cause, even indirectly.
inhibit_rules:
  # These causes mute symptoms on both hosts. A lost machine may have taken the database with it.
  - source_matchers: [cause = RecoveryDatabaseIsUnreachable]
    target_matchers: [alertname = ServerIsDown, 'part = ""']
  - source_matchers: [cause = RecoveryDatabaseIsUnreachable]
    target_matchers: ['alertname =~ "NoIngestServerIsActive|RecoveryDatabaseConnectionsAreLost|FogBackupFailed"']
  - source_matchers: ['cause =~ "IngressKeyIsMissing|NoIngressKeyIsPublished"']
    target_matchers: [alertname = NoIngestServerIsActive]
  - source_matchers: ['cause =~ "NoIngestServerIsActive|IngressKeyIsMissing|NoIngressKeyIsPublished|IngestIsBehind"']
    target_matchers: ['alertname =~ "ViewIsStuck|ReportsRunOut|ServedReportHasExpired|NoIngestBackup"']
  - source_matchers: ['cause =~ "NoIngestServerIsActive|IngressKeyIsMissing"']
    target_matchers: [alertname = IngestIsBehind]
  - source_matchers: ['cause =~ "RecoveryDatabaseIsUnreachable|ServerIsDown|LedgerSyncIsStalled|WatcherReadsNoArchive"']
    target_matchers: [alertname = NoIngestBackup]
  - source_matchers: [cause = RecoveryDatabaseArchivingFails]
    target_matchers: [alertname = FogBackupFailed]

  # These causes mute symptoms only on their own host, so that they cannot hide a failure of the other one.
  - source_matchers: ['cause =~ "RecoveryDatabaseIsUnreachable|ServerIsDown|LedgerSyncIsStalled|WatcherReadsNoArchive|FogStoreIsFull"']
    target_matchers: ['alertname =~ "IngestIsBehind|ViewIsStuck|FogLedgerIsBehind|ReportsRunOut|ServedReportHasExpired|ServerCannotAnswer|ServerIsNotReady|CallsFail"']
    equal: [instance]
  - source_matchers: [cause = LedgerSyncIsStalled]
    target_matchers: ['alertname =~ "WatcherReadsNoArchive|LedgerSyncPeerIsDown"']
    equal: [instance]
  - source_matchers: ['cause =~ "LedgerSyncIsStalled|WatcherReadsNoArchive"']
    target_matchers: ['alertname =~ "LedgerSyncIsBehind|ArchiveCannotBeRead|WatcherIsBehind|WatcherIsBehindOnAllArchives"']
    equal: [instance]
  - source_matchers: ['cause =~ "IngestIsBehind|ViewIsStuck|FogLedgerIsBehind"']
    target_matchers: ['alertname =~ "ServerCannotAnswer|ServerIsNotReady|ViewRecordsAreQueued|CallsFail"']
    equal: [instance]
  - source_matchers: [cause = CertificateExpiryImminent]
    target_matchers: [alertname = CertificateExpiresSoon]
    equal: [instance]
  - source_matchers: [cause = CollateralExpiryImminent]
    target_matchers: [alertname = CollateralExpiresSoon]
    equal: [instance]
