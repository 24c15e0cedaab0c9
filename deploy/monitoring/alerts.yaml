groups:
  - name: mobilecoin-servers
    rules:
      - alert: ServerIsDown
        expr: ((up == 0 unless on (network, job, namespace, app, service, instance) ((last_over_time(fog_ingest_key_held[7d]) == 1 and on (network, ingress_key) ((fog_ingest_key_held == 1) and on (network, job, instance, part) (fog_ingest_gauge{op="mode_is_active"} == 1)) unless on (network, job, namespace, app, service, instance) (up == 1 or (last_over_time(chain_served_blocks{role!~"fog-ingest|ledger-sync|watcher",exported_role=""}[7d]) or last_over_time(chain_served_blocks{exported_role!~"fog-ingest|ledger-sync|watcher",exported_role!=""}[7d])) or last_over_time(fog_report_served_expiry[7d]))) or (last_over_time(fog_ingest_key_held[7d]) == 1 and on (network, ingress_key) ((fog_ingest_key_held == 1) and on (network, job, instance, part) (fog_ingest_gauge{op="mode_is_active"} == 1) and on (network, job, namespace, app, service, instance) (fog_part_up unless on (network, job, namespace, app, service, instance) (chain_not_ready or ((fog_part_up == 0) or (((fog_part_up{part=~"chain|ledger",exported_part=""} or fog_part_up{exported_part=~"chain|ledger"}) or ((fog_part_up{part=~"ingest|view",exported_part=""} or fog_part_up{exported_part=~"ingest|view"}) and on (network, job, instance) fog_recovery_db_reachable)) unless on (network, job, instance, part) mobilecoin_build_info))))) and on (network, job, namespace, app, service, instance) last_over_time(fog_part_up[7d])) or (label_replace(last_over_time(up{service=~"fog-ingest-.+-metrics"}[7d]), "host", "$1", "instance", "(.+?)(:[0-9]+)?") and on (network, host) label_replace(last_over_time(fog_ingest_key_held[7d]) == 1 and on (network, ingress_key) ((fog_ingest_key_held == 1) and on (network, job, instance, part) (fog_ingest_gauge{op="mode_is_active"} == 1)) unless on (network, job, namespace, app, service, instance) (up == 1 or (last_over_time(chain_served_blocks{role!~"fog-ingest|ledger-sync|watcher",exported_role=""}[7d]) or last_over_time(chain_served_blocks{exported_role!~"fog-ingest|ledger-sync|watcher",exported_role!=""}[7d])) or last_over_time(fog_report_served_expiry[7d])), "host", "$1", "instance", "(.+?)(:[0-9]+)?")))) and on (network, job, namespace, app, service, instance) (up{job=~"mobilecoin.*|fog|fog-.+|key-image-store|ledger-sync|ledger-distribution"} or up{app=~"mobilecoin.*|fog|fog-.+|key-image-store|ledger-sync|ledger-distribution"} or last_over_time({__name__=~"mobilecoin_build_info|chain_served_blocks|wallet_service_ready|(ledger_db|watcher_peer|fog_[a-z]+)_gauge|fog_.+_num_req|fog_report_served_expiry"}[1d]) or last_over_time(ALERTS{alertname="ServerIsDown"}[1d]) or ((max_over_time(up{job=~"consensus|consensus-node|watcher|wallet-service|explorer"}[30d]) or max_over_time(up{app=~"consensus|consensus-node|watcher|wallet-service|explorer"}[30d])) == 0 unless on (network, job, namespace, app, service) ((max_over_time(up{job=~"consensus|consensus-node|watcher|wallet-service|explorer"}[30d]) or max_over_time(up{app=~"consensus|consensus-node|watcher|wallet-service|explorer"}[30d])) == 1 unless on (network, job, namespace, app, service) last_over_time({__name__=~"mobilecoin_build_info|chain_served_blocks|wallet_service_ready|(ledger_db|watcher_peer|fog_[a-z]+)_gauge|fog_.+_num_req|fog_report_served_expiry"}[1d]))))) or ((fog_part_up == 0) or (((fog_part_up{part=~"chain|ledger",exported_part=""} or fog_part_up{exported_part=~"chain|ledger"}) or ((fog_part_up{part=~"ingest|view",exported_part=""} or fog_part_up{exported_part=~"ingest|view"}) and on (network, job, instance) fog_recovery_db_reachable)) unless on (network, job, instance, part) mobilecoin_build_info)) or increase(fog_part_restarts[10m]) >= 3
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} {{ $labels.instance }} is not responding to Prometheus{{ with $labels.part }} for its {{ . }} part, which is down or keeps restarting{{ end }}"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#serverisdown"
      - alert: ServerIsMissing
        expr: (sum without (term) (max_over_time((min_over_time(count by (network, job, namespace, app, service) ((up) and on (network, job, namespace, app, service, instance) (up{job=~"mobilecoin.*|fog|fog-.+|key-image-store|ledger-sync|ledger-distribution"} or up{app=~"mobilecoin.*|fog|fog-.+|key-image-store|ledger-sync|ledger-distribution"} or {__name__=~"mobilecoin_build_info|chain_served_blocks|wallet_service_ready|(ledger_db|watcher_peer|fog_[a-z]+)_gauge|fog_.+_num_req|fog_report_served_expiry"}))[15m:5m]) and count_over_time(count by (network, job, namespace, app, service) ((up) and on (network, job, namespace, app, service, instance) (up{job=~"mobilecoin.*|fog|fog-.+|key-image-store|ledger-sync|ledger-distribution"} or up{app=~"mobilecoin.*|fog|fog-.+|key-image-store|ledger-sync|ledger-distribution"} or {__name__=~"mobilecoin_build_info|chain_served_blocks|wallet_service_ready|(ledger_db|watcher_peer|fog_[a-z]+)_gauge|fog_.+_num_req|fog_report_served_expiry"}))[15m:5m]) > 1)[1d:5m]) or label_replace(-count by (network, job, namespace, app, service) ((up) and on (network, job, namespace, app, service, instance) (up{job=~"mobilecoin.*|fog|fog-.+|key-image-store|ledger-sync|ledger-distribution"} or up{app=~"mobilecoin.*|fog|fog-.+|key-image-store|ledger-sync|ledger-distribution"} or last_over_time({__name__=~"mobilecoin_build_info|chain_served_blocks|wallet_service_ready|(ledger_db|watcher_peer|fog_[a-z]+)_gauge|fog_.+_num_req|fog_report_served_expiry"}[1d]) or last_over_time(ALERTS{alertname="ServerIsDown"}[1d]) or ((max_over_time(up{job=~"consensus|consensus-node|watcher|wallet-service|explorer"}[30d]) or max_over_time(up{app=~"consensus|consensus-node|watcher|wallet-service|explorer"}[30d])) == 0 unless on (network, job, namespace, app, service) ((max_over_time(up{job=~"consensus|consensus-node|watcher|wallet-service|explorer"}[30d]) or max_over_time(up{app=~"consensus|consensus-node|watcher|wallet-service|explorer"}[30d])) == 1 unless on (network, job, namespace, app, service) last_over_time({__name__=~"mobilecoin_build_info|chain_served_blocks|wallet_service_ready|(ledger_db|watcher_peer|fog_[a-z]+)_gauge|fog_.+_num_req|fog_report_served_expiry"}[1d]))))), "term", "current", "", "")) > 0) and on (network, job, namespace, app, service) (last_over_time(up[25h]) unless up unless on (network, job, namespace, app, service, instance) ((last_over_time(fog_ingest_key_held[7d]) == 1 and on (network, ingress_key) ((fog_ingest_key_held == 1) and on (network, job, instance, part) (fog_ingest_gauge{op="mode_is_active"} == 1)) unless on (network, job, namespace, app, service, instance) (up == 1 or (last_over_time(chain_served_blocks{role!~"fog-ingest|ledger-sync|watcher",exported_role=""}[7d]) or last_over_time(chain_served_blocks{exported_role!~"fog-ingest|ledger-sync|watcher",exported_role!=""}[7d])) or last_over_time(fog_report_served_expiry[7d]))) or (last_over_time(fog_ingest_key_held[7d]) == 1 and on (network, ingress_key) ((fog_ingest_key_held == 1) and on (network, job, instance, part) (fog_ingest_gauge{op="mode_is_active"} == 1) and on (network, job, namespace, app, service, instance) (fog_part_up unless on (network, job, namespace, app, service, instance) (chain_not_ready or ((fog_part_up == 0) or (((fog_part_up{part=~"chain|ledger",exported_part=""} or fog_part_up{exported_part=~"chain|ledger"}) or ((fog_part_up{part=~"ingest|view",exported_part=""} or fog_part_up{exported_part=~"ingest|view"}) and on (network, job, instance) fog_recovery_db_reachable)) unless on (network, job, instance, part) mobilecoin_build_info))))) and on (network, job, namespace, app, service, instance) last_over_time(fog_part_up[7d])) or (label_replace(last_over_time(up{service=~"fog-ingest-.+-metrics"}[7d]), "host", "$1", "instance", "(.+?)(:[0-9]+)?") and on (network, host) label_replace(last_over_time(fog_ingest_key_held[7d]) == 1 and on (network, ingress_key) ((fog_ingest_key_held == 1) and on (network, job, instance, part) (fog_ingest_gauge{op="mode_is_active"} == 1)) unless on (network, job, namespace, app, service, instance) (up == 1 or (last_over_time(chain_served_blocks{role!~"fog-ingest|ledger-sync|watcher",exported_role=""}[7d]) or last_over_time(chain_served_blocks{exported_role!~"fog-ingest|ledger-sync|watcher",exported_role!=""}[7d])) or last_over_time(fog_report_served_expiry[7d])), "host", "$1", "instance", "(.+?)(:[0-9]+)?"))))
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "A server has disappeared from Prometheus's targets: {{ $value }} missing from {{ or $labels.app $labels.service $labels.job }}"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#serverismissing"
      - alert: ServerIsNotReady
        expr: max without (reason, exported_reason) ((chain_not_ready{role!~"validator|ledger-sync|wallet-service",exported_role="",reason=~"starting|firstSync|loading",exported_reason=""} or chain_not_ready{role!~"validator|ledger-sync|wallet-service",exported_role="",exported_reason=~"starting|firstSync|loading"} or chain_not_ready{exported_role!~"validator|ledger-sync|wallet-service",exported_role!="",reason=~"starting|firstSync|loading",exported_reason=""} or chain_not_ready{exported_role!~"validator|ledger-sync|wallet-service",exported_role!="",exported_reason=~"starting|firstSync|loading"}))
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: '{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}the server is not ready, because it has not caught up since it started{{ with printf "chain_not_ready{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; not ready: {{ or (. | first | label "exported_reason") (. | first | label "reason") }}{{ end }}{{ with printf "chain_waiting{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ or (. | first | label "exported_component") (. | first | label "component") }}{{ end }}'
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#serverisnotready"
      - alert: ServerCannotAnswer
        expr: max without (reason, exported_reason) ((chain_not_ready{role!~"validator|ledger-sync|wallet-service",exported_role="",reason!~"starting|firstSync|loading|loadingStopped|rangeEnded",exported_reason=""} or chain_not_ready{role!~"validator|ledger-sync|wallet-service",exported_role="",exported_reason!~"starting|firstSync|loading|loadingStopped|rangeEnded",exported_reason!=""} or chain_not_ready{exported_role!~"validator|ledger-sync|wallet-service",exported_role!="",reason!~"starting|firstSync|loading|loadingStopped|rangeEnded",exported_reason=""} or chain_not_ready{exported_role!~"validator|ledger-sync|wallet-service",exported_role!="",exported_reason!~"starting|firstSync|loading|loadingStopped|rangeEnded",exported_reason!=""}))
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: '{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}the server is not ready, because it cannot answer queries{{ with printf "chain_not_ready{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; not ready: {{ or (. | first | label "exported_reason") (. | first | label "reason") }}{{ end }}{{ with printf "chain_waiting{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ or (. | first | label "exported_component") (. | first | label "component") }}{{ end }}'
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#servercannotanswer"
      - alert: CallsFail
        expr: sum by (network, job, instance, part) (rate({__name__=~".+_grpc_num_status_code",status_code=~"2-UNKNOWN|8-RESOURCE_EXHAUSTED|13-INTERNAL|14-UNAVAILABLE|15-DATA_LOSS"}[5m])) / sum by (network, job, instance, part) (rate({__name__=~".+_grpc_num_status_code"}[5m])) > 0.1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} {{ $labels.instance }} is failing {{ $value | humanizePercentage }} of requests"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#callsfail"
      - alert: OpenFilesNearLimit
        expr: ((process_open_fds / process_max_fds) > 0.8) and on (network, job, namespace, app, service, instance) (up{job=~"mobilecoin.*|fog|fog-.+|key-image-store|ledger-sync|ledger-distribution"} or up{app=~"mobilecoin.*|fog|fog-.+|key-image-store|ledger-sync|ledger-distribution"} or last_over_time({__name__=~"mobilecoin_build_info|chain_served_blocks|wallet_service_ready|(ledger_db|watcher_peer|fog_[a-z]+)_gauge|fog_.+_num_req|fog_report_served_expiry"}[1d]) or last_over_time(ALERTS{alertname="ServerIsDown"}[1d]) or ((max_over_time(up{job=~"consensus|consensus-node|watcher|wallet-service|explorer"}[30d]) or max_over_time(up{app=~"consensus|consensus-node|watcher|wallet-service|explorer"}[30d])) == 0 unless on (network, job, namespace, app, service) ((max_over_time(up{job=~"consensus|consensus-node|watcher|wallet-service|explorer"}[30d]) or max_over_time(up{app=~"consensus|consensus-node|watcher|wallet-service|explorer"}[30d])) == 1 unless on (network, job, namespace, app, service) last_over_time({__name__=~"mobilecoin_build_info|chain_served_blocks|wallet_service_ready|(ledger_db|watcher_peer|fog_[a-z]+)_gauge|fog_.+_num_req|fog_report_served_expiry"}[1d]))))
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} {{ $labels.instance }} is using {{ $value | humanizePercentage }} of its open-file limit"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#openfilesnearlimit"
      - alert: DiskNearlyFull
        expr: (disk_available_bytes / disk_size_bytes) < 0.1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The disk that holds {{ or $labels.exported_path $labels.path }} on {{ $labels.instance }} has {{ $value | humanizePercentage }} of its space left
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#disknearlyfull"
      - alert: EvidenceIsOld
        expr: time() - {__name__=~"(consensus_scp|fog_ingest|fog_view|fog_ledger)_gauge",op="enclave_attestation_evidence_timestamp"} > 72000
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: The attestation evidence of {{ $labels.instance }} has not been refreshed for {{ $value | humanizeDuration }}
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#evidenceisold"
  - name: mobilecoin-expiry
    rules:
      - alert: CertificateExpiresSoon
        expr: (certificate_expiry_timestamp_seconds{kind!~"attestation_collateral",exported_kind=""} or certificate_expiry_timestamp_seconds{exported_kind!~"attestation_collateral",exported_kind!=""}) - time() < 1209600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: A certificate in {{ or $labels.exported_source $labels.source }} on {{ $labels.instance }} has less than 14 days left
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#certificateexpiressoon"
      - alert: CertificateExpiryImminent
        expr: (certificate_expiry_timestamp_seconds{kind!~"attestation_collateral",exported_kind=""} or certificate_expiry_timestamp_seconds{exported_kind!~"attestation_collateral",exported_kind!=""}) - time() < 86400
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: A certificate in {{ or $labels.exported_source $labels.source }} on {{ $labels.instance }} has expired or expires within a day
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#certificateexpiryimminent"
      - alert: CollateralExpiresSoon
        expr: (certificate_expiry_timestamp_seconds{kind="attestation_collateral",exported_kind=""} or certificate_expiry_timestamp_seconds{exported_kind="attestation_collateral"}) - time() < 604800
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The attestation collateral ({{ or $labels.exported_source $labels.source }}) of {{ $labels.instance }} has less than 7 days left
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#collateralexpiressoon"
      - alert: CollateralExpiryImminent
        expr: (certificate_expiry_timestamp_seconds{kind="attestation_collateral",exported_kind=""} or certificate_expiry_timestamp_seconds{exported_kind="attestation_collateral"}) - time() < 86400
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: The attestation collateral ({{ or $labels.exported_source $labels.source }}) of {{ $labels.instance }} has expired or expires within a day
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#collateralexpiryimminent"
  - name: mobilecoin-consensus
    rules:
      - alert: ChainHasForked
        expr: consensus_forked == 1
        for: 0m
        labels:
          severity: critical
        annotations:
          summary: "The chain has forked: {{ $labels.instance }} has different blocks from its peers. Do not restart it"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#chainhasforked"
      - alert: PeerHasDifferentBlock
        expr: consensus_peer_block_conflict == 1 unless on (network, instance) consensus_forked == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.exported_peer $labels.peer }} has a different block from {{ $labels.instance }} at the same height"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#peerhasdifferentblock"
      - alert: NodeIsHeldByStoredVotes
        expr: (consensus_stalled{cause="storedVotes",exported_cause=""} or consensus_stalled{exported_cause="storedVotes"}) == 1 unless on (network, instance) consensus_forked == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} is waiting because of its votes from before a restart"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#nodeisheldbystoredvotes"
      - alert: NoNewBlocks
        expr: consensus_scp_gauge{op="cur_num_pending_values"} > 0 and on (network, instance) changes(consensus_scp_gauge{op="cur_slot_num"}[5m]) == 0 unless on (network, instance) consensus_forked == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has pending transactions, but no new block for five minutes"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#nonewblocks"
      - alert: NodeHasNoQuorum
        expr: consensus_scp_gauge{op="has_quorum"} == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} cannot reach a quorum, so it cannot confirm transactions"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#nodehasnoquorum"
      - alert: NodeIsBehind
        expr: ((((max by (network) (ledger_db_gauge{op="num_blocks"} or (((chain_source_blocks > (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or chain_source_blocks)) - on (network) group_right () (chain_served_blocks{role=~"validator",exported_role=""} or chain_served_blocks{exported_role=~"validator"})) > (((((chain_served_blocks{role=~"validator",exported_role=""} or chain_served_blocks{exported_role=~"validator"}) == last_over_time((chain_served_blocks{role=~"validator",exported_role=""} or chain_served_blocks{exported_role=~"validator"})[1m:30s] offset 5m)) > 0) * 0) or (((chain_served_blocks{role=~"validator",exported_role=""} or chain_served_blocks{exported_role=~"validator"}) * 0) + 5))) or ((max by (network, job, instance, part) ((chain_network_blocks{role=~"validator",exported_role=""} or chain_network_blocks{exported_role=~"validator"})) - on (network, job, instance, part) group_right () (chain_served_blocks{role=~"validator",exported_role=""} or chain_served_blocks{exported_role=~"validator"})) > (((((chain_served_blocks{role=~"validator",exported_role=""} or chain_served_blocks{exported_role=~"validator"}) == last_over_time((chain_served_blocks{role=~"validator",exported_role=""} or chain_served_blocks{exported_role=~"validator"})[1m:30s] offset 5m)) > 0) * 0) or (((chain_served_blocks{role=~"validator",exported_role=""} or chain_served_blocks{exported_role=~"validator"}) * 0) + 5)))) or (((max by (network) (consensus_scp_gauge{op="cur_slot_num"}) - on (network) group_right () consensus_scp_gauge{op="cur_slot_num"}) > ((((consensus_scp_gauge{op="cur_slot_num"} == last_over_time(consensus_scp_gauge{op="cur_slot_num"}[1m:30s] offset 5m)) > 0) * 0) or ((consensus_scp_gauge{op="cur_slot_num"} * 0) + 5))) unless on (network, job, instance, part) chain_served_blocks)) unless on (network, job, instance, part) (consensus_forked == 1)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}the node is {{ $value }} blocks behind the network{{ with printf "chain_not_ready{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; not ready: {{ or (. | first | label "exported_reason") (. | first | label "reason") }}{{ end }}{{ with printf "chain_waiting{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ or (. | first | label "exported_component") (. | first | label "component") }}{{ end }}'
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#nodeisbehind"
      - alert: NodeRefusesPayments
        expr: ((consensus_scp_gauge{op="is_serving"} == 0) unless on (network, job, instance, part) (consensus_scp_gauge{op="has_quorum"} == 0)) unless on (network, job, instance, part) (consensus_forked == 1)
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: '{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}the node is not accepting transactions{{ with printf "chain_not_ready{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; not ready: {{ or (. | first | label "exported_reason") (. | first | label "reason") }}{{ end }}{{ with printf "chain_waiting{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ or (. | first | label "exported_component") (. | first | label "component") }}{{ end }}'
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#noderefusespayments"
      - alert: PeersHaveUnknownKeys
        expr: consensus_scp_gauge{op="peers_with_unknown_keys"} > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} does not recognize the signing key of {{ $value }} of its peers"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#peershaveunknownkeys"
      - alert: NodeIsNearlyFull
        expr: consensus_scp_gauge{op="cur_num_pending_values"} > 2400
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} pending transactions, close to its limit of 3000"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#nodeisnearlyfull"
      - alert: PaymentsTakeLong
        expr: histogram_quantile(0.9, sum by (network, instance, le) (rate(pending_value_processing_time_bucket[10m]))) > 20
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: The p90 time from submission to block at {{ $labels.instance }} is over 20 seconds
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#paymentstakelong"
  - name: mobilecoin-fog
    rules:
      - alert: NoIngestServerIsActive
        expr: max by (network) (fog_ingest_gauge{op="mode_is_active"}) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}no ingest server is active, so users cannot see new payments{{ with printf "chain_not_ready{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; not ready: {{ or (. | first | label "exported_reason") (. | first | label "reason") }}{{ end }}{{ with printf "chain_waiting{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ or (. | first | label "exported_component") (. | first | label "component") }}{{ end }}'
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/fog-alerts.md#noingestserverisactive"
      - alert: NoIngressKeyIsPublished
        expr: max without (server) (fog_ingest_publishable_keys) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}every ingress key is retired or lost, so your users cannot be paid once the last report expires{{ with printf "chain_not_ready{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; not ready: {{ or (. | first | label "exported_reason") (. | first | label "reason") }}{{ end }}{{ with printf "chain_waiting{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ or (. | first | label "exported_component") (. | first | label "component") }}{{ end }}'
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/fog-alerts.md#noingresskeyispublished"
      - alert: TwoIngestServersAreActive
        expr: (sum by (network) (fog_ingest_gauge{op="mode_is_active"} unless on (network, job, instance) fog_part_up) or sum by (network, ingress_key) (((fog_ingest_key_held == 1) and on (network, job, instance, part) (fog_ingest_gauge{op="mode_is_active"} == 1)) and on (network, job, instance) fog_part_up)) > 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} ingest servers are active at the same time"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/fog-alerts.md#twoingestserversareactive"
      - alert: IngressKeyIsMissing
        expr: (sum by (network, ingress_key) (fog_ingest_key_held) unless on (network) (fog_ingest_gauge{op="mode"} unless on (network, job, instance, part) fog_ingest_key_held)) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: No ingest server holds the published ingress key {{ or $labels.exported_ingress_key $labels.ingress_key }}
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/fog-alerts.md#ingresskeyismissing"
      - alert: NoIngestBackup
        expr: (((sum by (network, ingress_key) (fog_ingest_key_held) unless on (network) (fog_ingest_gauge{op="mode"} unless on (network, job, instance, part) fog_ingest_key_held)) == 1) or (((sum by (network, ingress_key) (fog_ingest_key_held) unless on (network) (fog_ingest_gauge{op="mode"} unless on (network, job, instance, part) fog_ingest_key_held)) > 1) unless on (network, ingress_key) (fog_ingest_can_take_over == 1))) or on (network) (sum by (network) (fog_ingest_gauge{op="mode_is_idle"}) == 0)
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: '{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}a published ingress key has no backup that could take over now{{ range printf "fog_ingest_can_take_over{network=%q,ingress_key=%q} == 0" $labels.network $labels.ingress_key | query | sortByLabel "instance" }}; {{ label "instance" . }}{{ with label "part" . }} {{ . }}{{ end }}: {{ or (label "exported_reason" .) (label "reason" .) }}{{ end }}'
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/fog-alerts.md#noingestbackup"
      - alert: IngestInvocationsAreGrowing
        expr: max by (network) (fog_ingest_gauge{op="invocation_count"}) - min by (network) (min_over_time(fog_ingest_gauge{op="invocation_count"}[7d])) > 3
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Ingest created {{ $value }} invocations within a week, and phones will query each one forever
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/fog-alerts.md#ingestinvocationsaregrowing"
      - alert: IngestIsBehind
        expr: ((max by (network) (ledger_db_gauge{op="num_blocks"} or (((chain_source_blocks > (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or chain_source_blocks)) - on (network) group_right () (chain_served_blocks{role=~"fog-ingest",exported_role=""} or chain_served_blocks{exported_role=~"fog-ingest"})) > (((((chain_served_blocks{role=~"fog-ingest",exported_role=""} or chain_served_blocks{exported_role=~"fog-ingest"}) == last_over_time((chain_served_blocks{role=~"fog-ingest",exported_role=""} or chain_served_blocks{exported_role=~"fog-ingest"})[1m:30s] offset 5m)) > 0) * 0) or (((chain_served_blocks{role=~"fog-ingest",exported_role=""} or chain_served_blocks{exported_role=~"fog-ingest"}) * 0) + 5))) or (((((max by (network) (ledger_db_gauge{op="num_blocks"} or (((chain_source_blocks > (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or chain_source_blocks)) - on (network) group_right () max by (network) (fog_ingest_gauge{op="last_processed_block_index"} + 1)) > ((((max by (network) (fog_ingest_gauge{op="last_processed_block_index"} + 1) == last_over_time(max by (network) (fog_ingest_gauge{op="last_processed_block_index"} + 1)[1m:30s] offset 5m)) > 0) * 0) or ((max by (network) (fog_ingest_gauge{op="last_processed_block_index"} + 1) * 0) + 5))) * on (network) group_right () max without (op) (fog_ingest_gauge{op="mode_is_active"} == 1)) or on (network) ((max by (network) (ledger_db_gauge{op="num_blocks"} or (((chain_source_blocks > (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or chain_source_blocks)) - on (network) group_right () max by (network) (fog_ingest_gauge{op="last_processed_block_index"} + 1)) > ((((max by (network) (fog_ingest_gauge{op="last_processed_block_index"} + 1) == last_over_time(max by (network) (fog_ingest_gauge{op="last_processed_block_index"} + 1)[1m:30s] offset 5m)) > 0) * 0) or ((max by (network) (fog_ingest_gauge{op="last_processed_block_index"} + 1) * 0) + 5)))) unless on (network) (chain_served_blocks{role=~"fog-ingest",exported_role=""} or chain_served_blocks{exported_role=~"fog-ingest"}))
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: '{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}Fog ingest is {{ $value }} blocks behind the network{{ with printf "chain_not_ready{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; not ready: {{ or (. | first | label "exported_reason") (. | first | label "reason") }}{{ end }}{{ with printf "chain_waiting{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ or (. | first | label "exported_component") (. | first | label "component") }}{{ else }}{{ with printf "chain_served_blocks{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q} >= chain_source_blocks{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ if eq (or $labels.exported_role $labels.role) "fog-ingest" }}ledger{{ end }}{{ if eq (or $labels.exported_role $labels.role) "fog-view" }}ingest{{ end }}{{ if eq (or $labels.exported_role $labels.role) "fog-view-router" }}stores{{ end }}{{ if eq (or $labels.exported_role $labels.role) "fog-ledger" }}ledger{{ end }}{{ if eq (or $labels.exported_role $labels.role) "fog-ledger-router" }}ledger{{ end }}{{ end }}{{ end }}'
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/fog-alerts.md#ingestisbehind"
      - alert: RecoveryDatabaseIsUnreachable
        expr: fog_recovery_db_reachable == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} cannot use the recovery database"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/fog-alerts.md#recoverydatabaseisunreachable"
      - alert: RecoveryDatabaseConnectionsAreLost
        expr: increase(fog_recovery_db_connections_lost[10m]) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} lost a connection to the recovery database"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/fog-alerts.md#recoverydatabaseconnectionsarelost"
      - alert: RecoveryDatabaseReplicationIsUnsafe
        expr: fog_recovery_db_replication_unsafe == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} reports that a database failover could make phones count a payment twice"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/fog-alerts.md#recoverydatabasereplicationisunsafe"
      - alert: RecoveryDatabaseStandbyIsBehind
        expr: fog_recovery_db_slot_wait_seconds >= 10 or ignoring (slot) fog_recovery_db_replication_wait_seconds >= 10
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} reports that a database standby{{ if $labels.slot }} on replication slot {{ or $labels.exported_slot $labels.slot }}{{ end }} is behind, so users see no new payments"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/fog-alerts.md#recoverydatabasestandbyisbehind"
      - alert: RecoveryDatabaseLostBlocks
        expr: increase(fog_ingest{op="blocks_lost_count"}[1h]) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: The recovery database lost blocks that {{ $labels.instance }} had stored
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/fog-alerts.md#recoverydatabaselostblocks"
      - alert: RecoveryDatabaseArchivingFails
        expr: max without (part) (fog_recovery_db_archiving_failing) == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: '{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}WAL archiving is failing, so new data in the recovery database is not backed up{{ with printf "chain_not_ready{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; not ready: {{ or (. | first | label "exported_reason") (. | first | label "reason") }}{{ end }}{{ with printf "chain_waiting{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ or (. | first | label "exported_component") (. | first | label "component") }}{{ end }}'
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/fog-alerts.md#recoverydatabasearchivingfails"
      - alert: ReportsRunOut
        expr: ((((max by (network) (fog_ingest_gauge{op="last_published_pubkey_expiry"}) - max by (network) (ledger_db_gauge{op="num_blocks"} or (((chain_source_blocks > (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or chain_source_blocks))) < 5) unless (((max by (network) (fog_ingest_gauge{op="last_published_pubkey_expiry"}) - max by (network) (ledger_db_gauge{op="num_blocks"} or (((chain_source_blocks > (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or chain_source_blocks))) >= 2) and on (network) ((max by (network) (ledger_db_gauge{op="num_blocks"} or (((chain_source_blocks > (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or chain_source_blocks)) - on (network) group_right () ((chain_served_blocks{role=~"fog-ingest",exported_role=""} or chain_served_blocks{exported_role=~"fog-ingest"}) or (fog_ingest_gauge{op="last_processed_block_index"} + 1))) <= 2))) * on (network) group_right () max without (op) (fog_ingest_gauge{op="mode_is_active"} == 1)) or on (network) (((max by (network) (fog_ingest_gauge{op="last_published_pubkey_expiry"}) - max by (network) (ledger_db_gauge{op="num_blocks"} or (((chain_source_blocks > (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or chain_source_blocks))) < 5) unless (((max by (network) (fog_ingest_gauge{op="last_published_pubkey_expiry"}) - max by (network) (ledger_db_gauge{op="num_blocks"} or (((chain_source_blocks > (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or chain_source_blocks))) >= 2) and on (network) ((max by (network) (ledger_db_gauge{op="num_blocks"} or (((chain_source_blocks > (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or chain_source_blocks)) - on (network) group_right () ((chain_served_blocks{role=~"fog-ingest",exported_role=""} or chain_served_blocks{exported_role=~"fog-ingest"}) or (fog_ingest_gauge{op="last_processed_block_index"} + 1))) <= 2)))
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: '{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}the published ingress key has {{ $value }} blocks left, and your users cannot be paid at 0 or below{{ with printf "chain_not_ready{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; not ready: {{ or (. | first | label "exported_reason") (. | first | label "reason") }}{{ end }}{{ with printf "chain_waiting{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ or (. | first | label "exported_component") (. | first | label "component") }}{{ end }}'
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/fog-alerts.md#reportsrunout"
      - alert: ServedReportHasExpired
        expr: ((max by (network) (ledger_db_gauge{op="num_blocks"} or (((chain_source_blocks > (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or chain_source_blocks)) - on (network) group_right () fog_report_served_expiry) >= 0) and on (network) ((max by (network) (fog_ingest_gauge{op="last_published_pubkey_expiry"}) - max by (network) (ledger_db_gauge{op="num_blocks"} or (((chain_source_blocks > (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or chain_source_blocks))) >= 2)
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: '{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}the report server has no valid report although ingest publishes one, so your users cannot be paid{{ with printf "chain_not_ready{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; not ready: {{ or (. | first | label "exported_reason") (. | first | label "reason") }}{{ end }}{{ with printf "chain_waiting{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ or (. | first | label "exported_component") (. | first | label "component") }}{{ end }}'
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/fog-alerts.md#servedreporthasexpired"
      - alert: ViewIsStuck
        expr: (((((chain_range_end_blocks{role=~"fog-view|fog-view-router",exported_role=""} or chain_range_end_blocks{exported_role=~"fog-view|fog-view-router"}) - (chain_served_blocks{role=~"fog-view|fog-view-router",exported_role=""} or chain_served_blocks{exported_role=~"fog-view|fog-view-router"})) < (max by (network) (ledger_db_gauge{op="num_blocks"} or (((chain_source_blocks > (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or chain_source_blocks)) - on (network) group_right () (chain_served_blocks{role=~"fog-view|fog-view-router",exported_role=""} or chain_served_blocks{exported_role=~"fog-view|fog-view-router"}))) or (max by (network) (ledger_db_gauge{op="num_blocks"} or (((chain_source_blocks > (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or chain_source_blocks)) - on (network) group_right () (chain_served_blocks{role=~"fog-view|fog-view-router",exported_role=""} or chain_served_blocks{exported_role=~"fog-view|fog-view-router"}))) > (((((chain_served_blocks{role=~"fog-view|fog-view-router",exported_role=""} or chain_served_blocks{exported_role=~"fog-view|fog-view-router"}) == last_over_time((chain_served_blocks{role=~"fog-view|fog-view-router",exported_role=""} or chain_served_blocks{exported_role=~"fog-view|fog-view-router"})[1m:30s] offset 5m)) > 0) * 0) or (((chain_served_blocks{role=~"fog-view|fog-view-router",exported_role=""} or chain_served_blocks{exported_role=~"fog-view|fog-view-router"}) * 0) + 5))) or ((((max by (network) (ledger_db_gauge{op="num_blocks"} or (((chain_source_blocks > (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or chain_source_blocks)) - on (network) group_right () fog_view_gauge{op="highest_processed_block_count"}) > ((((fog_view_gauge{op="highest_processed_block_count"} == last_over_time(fog_view_gauge{op="highest_processed_block_count"}[1m:30s] offset 5m)) > 0) * 0) or ((fog_view_gauge{op="highest_processed_block_count"} * 0) + 5))) unless on (network, job, instance, part) chain_served_blocks) unless on (network, job, instance, part) (fog_view_gauge{op="range_is_complete"} == 1))
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: '{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}Fog view is {{ $value }} blocks behind, so users see payments late{{ with printf "chain_not_ready{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; not ready: {{ or (. | first | label "exported_reason") (. | first | label "reason") }}{{ end }}{{ with printf "chain_waiting{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ or (. | first | label "exported_component") (. | first | label "component") }}{{ else }}{{ with printf "chain_served_blocks{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q} >= chain_source_blocks{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ if eq (or $labels.exported_role $labels.role) "fog-ingest" }}ledger{{ end }}{{ if eq (or $labels.exported_role $labels.role) "fog-view" }}ingest{{ end }}{{ if eq (or $labels.exported_role $labels.role) "fog-view-router" }}stores{{ end }}{{ if eq (or $labels.exported_role $labels.role) "fog-ledger" }}ledger{{ end }}{{ if eq (or $labels.exported_role $labels.role) "fog-ledger-router" }}ledger{{ end }}{{ end }}{{ end }}'
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/fog-alerts.md#viewisstuck"
      - alert: FogLedgerIsBehind
        expr: ((((chain_range_end_blocks{role=~"fog-ledger|fog-ledger-router",exported_role=""} or chain_range_end_blocks{exported_role=~"fog-ledger|fog-ledger-router"}) - (chain_served_blocks{role=~"fog-ledger|fog-ledger-router",exported_role=""} or chain_served_blocks{exported_role=~"fog-ledger|fog-ledger-router"})) < (max by (network) (ledger_db_gauge{op="num_blocks"} or (((chain_source_blocks > (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or chain_source_blocks)) - on (network) group_right () (chain_served_blocks{role=~"fog-ledger|fog-ledger-router",exported_role=""} or chain_served_blocks{exported_role=~"fog-ledger|fog-ledger-router"}))) or (max by (network) (ledger_db_gauge{op="num_blocks"} or (((chain_source_blocks > (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or chain_source_blocks)) - on (network) group_right () (chain_served_blocks{role=~"fog-ledger|fog-ledger-router",exported_role=""} or chain_served_blocks{exported_role=~"fog-ledger|fog-ledger-router"}))) > (((((chain_served_blocks{role=~"fog-ledger|fog-ledger-router",exported_role=""} or chain_served_blocks{exported_role=~"fog-ledger|fog-ledger-router"}) == last_over_time((chain_served_blocks{role=~"fog-ledger|fog-ledger-router",exported_role=""} or chain_served_blocks{exported_role=~"fog-ledger|fog-ledger-router"})[1m:30s] offset 5m)) > 0) * 0) or (((chain_served_blocks{role=~"fog-ledger|fog-ledger-router",exported_role=""} or chain_served_blocks{exported_role=~"fog-ledger|fog-ledger-router"}) * 0) + 5))
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: '{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}Fog ledger is {{ $value }} blocks behind, so wallets show old balances or cannot sync{{ with printf "chain_not_ready{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; not ready: {{ or (. | first | label "exported_reason") (. | first | label "reason") }}{{ end }}{{ with printf "chain_waiting{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ or (. | first | label "exported_component") (. | first | label "component") }}{{ else }}{{ with printf "chain_served_blocks{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q} >= chain_source_blocks{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ if eq (or $labels.exported_role $labels.role) "fog-ingest" }}ledger{{ end }}{{ if eq (or $labels.exported_role $labels.role) "fog-view" }}ingest{{ end }}{{ if eq (or $labels.exported_role $labels.role) "fog-view-router" }}stores{{ end }}{{ if eq (or $labels.exported_role $labels.role) "fog-ledger" }}ledger{{ end }}{{ if eq (or $labels.exported_role $labels.role) "fog-ledger-router" }}ledger{{ end }}{{ end }}{{ end }}'
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/fog-alerts.md#fogledgerisbehind"
      - alert: LastBlockRangeEndsSoon
        expr: ((((max by (network) (ledger_db_gauge{op="num_blocks"} or (((chain_source_blocks > (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or chain_source_blocks)) - on (network) group_right () (chain_range_end_blocks{role=~"fog-view-router|fog-ledger-router",exported_role=""} or chain_range_end_blocks{exported_role=~"fog-view-router|fog-ledger-router"})) * -1) <= ((chain_range_end_blocks{role=~"fog-view-router|fog-ledger-router",exported_role=""} or chain_range_end_blocks{exported_role=~"fog-view-router|fog-ledger-router"}) * 0.25)) <= 20000) >= 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}the router's last block range ends in {{ $value }} blocks{{ with printf \"chain_not_ready{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}\" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; not ready: {{ or (. | first | label \"exported_reason\") (. | first | label \"reason\") }}{{ end }}{{ with printf \"chain_waiting{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}\" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ or (. | first | label \"exported_component\") (. | first | label \"component\") }}{{ end }}"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/fog-alerts.md#lastblockrangeendssoon"
      - alert: LastBlockRangeHasEnded
        expr: (max by (network) (ledger_db_gauge{op="num_blocks"} or (((chain_source_blocks > (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or chain_source_blocks)) - on (network) group_right () (chain_range_end_blocks{role=~"fog-view-router|fog-ledger-router",exported_role=""} or chain_range_end_blocks{exported_role=~"fog-view-router|fog-ledger-router"})) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}the router's last block range ended {{ $value }} blocks ago, so wallets miss new payments or cannot sync{{ with printf \"chain_not_ready{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}\" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; not ready: {{ or (. | first | label \"exported_reason\") (. | first | label \"reason\") }}{{ end }}{{ with printf \"chain_waiting{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}\" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ or (. | first | label \"exported_component\") (. | first | label \"component\") }}{{ end }}"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/fog-alerts.md#lastblockrangehasended"
      - alert: ViewRecordsAreQueued
        expr: min_over_time(fog_view_gauge{op="db_fetcher_num_queued_records"}[10m]) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has had records queued for its enclave for ten minutes"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/fog-alerts.md#viewrecordsarequeued"
      - alert: FogStoreIsNearlyFull
        expr: (fog_view_gauge{op="map_entries"} / ignoring (op) fog_view_gauge{op="map_capacity"} >= 0.8 unless ignoring (op) fog_view_gauge{op="range_is_complete"} == 1 unless on (network, job, instance) fog_part_days_until_full) or (fog_ledger_gauge{op="map_entries"} / ignoring (op) fog_ledger_gauge{op="map_capacity"} >= 0.8 unless ignoring (op) fog_ledger_gauge{op="range_is_complete"} == 1 unless on (network, job, instance) fog_part_days_until_full) or label_replace(((max without (op) (fog_ledger_gauge{op="output_map_entries"}) / max without (op) (fog_ledger_gauge{op="output_map_capacity"})) >= 0.8) unless on (network, job, instance) fog_part_days_until_full, "map", "outputs", "", "")
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has used {{ $value | humanizePercentage }} of its capacity{{ if $labels.map }} for outputs (--oblivious-outputs){{ end }}"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/fog-alerts.md#fogstoreisnearlyfull"
      - alert: FogHostCannotGrow
        expr: fog_part_days_until_full < 30
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} can enlarge its maps for only about {{ $value }} more days"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/fog-alerts.md#foghostcannotgrow"
      - alert: RootKeyIsOnHost
        expr: fog_root_key_on_host == 1
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has the Fog's root key, which no backup includes"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/fog-alerts.md#rootkeyisonhost"
      - alert: FogStoreIsFull
        expr: (fog_view_gauge{op="loading_has_stopped"} == 1) or (fog_ledger_gauge{op="loading_has_stopped"} == 1) or label_replace(max without (op) (fog_ledger_gauge{op="output_loading_has_stopped"}) == 1, "map", "outputs", "", "")
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has stopped loading blocks and is not ready{{ if $labels.map }}, because its output map accepts no more outputs (--oblivious-outputs){{ end }}"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/fog-alerts.md#fogstoreisfull"
      - alert: FogStoreDoesNotAnswer
        expr: rate({__name__=~"fog_(view|ledger)_router_bulk_query_retry"}[5m]) > 0.1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} is repeatedly retrying queries to its stores"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/fog-alerts.md#fogstoredoesnotanswer"
      - alert: OverseerIsDisabled
        expr: fog_overseer_enabled == 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: The overseer {{ $labels.instance }} is disabled, so ingest does not fail over automatically
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/fog-alerts.md#overseerisdisabled"
      - alert: OverseerIsBlind
        expr: increase(fog_overseer{op="unresponsive_node_count"}[5m]) > 10
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: An ingest server is not responding to the overseer, so automatic failover is suspended
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/fog-alerts.md#overseerisblind"
  - name: mobilecoin-archives
    rules:
      - alert: LedgerSyncIsStalled
        expr: ledger_sync_stalled == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} cannot follow the ledger ({{ or $labels.exported_cause $labels.cause }}), so it misses new blocks"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#ledgersyncisstalled"
      - alert: LedgerSyncIsBehind
        expr: ((max by (network) (ledger_db_gauge{op="num_blocks"} or (((chain_source_blocks > (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or chain_source_blocks)) - on (network) group_right () (chain_served_blocks{role=~"ledger-sync",exported_role=""} or chain_served_blocks{exported_role=~"ledger-sync"})) > (((((chain_served_blocks{role=~"ledger-sync",exported_role=""} or chain_served_blocks{exported_role=~"ledger-sync"}) == last_over_time((chain_served_blocks{role=~"ledger-sync",exported_role=""} or chain_served_blocks{exported_role=~"ledger-sync"})[1m:30s] offset 5m)) > 0) * 0) or (((chain_served_blocks{role=~"ledger-sync",exported_role=""} or chain_served_blocks{exported_role=~"ledger-sync"}) * 0) + 10))) unless on (network, job, instance, part) (ledger_sync_stalled == 1)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}the ledger copy is {{ $value }} blocks behind the network{{ with printf "chain_not_ready{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; not ready: {{ or (. | first | label "exported_reason") (. | first | label "reason") }}{{ end }}{{ with printf "chain_waiting{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ or (. | first | label "exported_component") (. | first | label "component") }}{{ end }}'
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#ledgersyncisbehind"
      - alert: LedgerSyncPeerIsDown
        expr: ledger_sync_peer_up == 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is getting no response from the node {{ or $labels.exported_peer $labels.peer }}"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#ledgersyncpeerisdown"
      - alert: ArchiveIsBehind
        expr: ((max by (network, job, instance, part) ((chain_source_blocks{role=~"distribution",exported_role=""} or chain_source_blocks{exported_role=~"distribution"})) - on (network, job, instance, part) group_right () (chain_served_blocks{role=~"distribution",exported_role=""} or chain_served_blocks{exported_role=~"distribution"})) > (((((chain_served_blocks{role=~"distribution",exported_role=""} or chain_served_blocks{exported_role=~"distribution"}) == last_over_time((chain_served_blocks{role=~"distribution",exported_role=""} or chain_served_blocks{exported_role=~"distribution"})[1m:30s] offset 5m)) > 0) * 0) or (((chain_served_blocks{role=~"distribution",exported_role=""} or chain_served_blocks{exported_role=~"distribution"}) * 0) + 5))) or (((max by (network, job, instance, part) (ledger_db_gauge{op="num_blocks"}) - on (network, job, instance, part) group_right () ledger_distribution_gauge{op="published_blocks"}) > ((((ledger_distribution_gauge{op="published_blocks"} == last_over_time(ledger_distribution_gauge{op="published_blocks"}[1m:30s] offset 5m)) > 0) * 0) or ((ledger_distribution_gauge{op="published_blocks"} * 0) + 5))) unless on (network, job, instance, part) chain_served_blocks)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}ledger distribution has {{ $value }} unpublished blocks{{ with printf "chain_not_ready{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; not ready: {{ or (. | first | label "exported_reason") (. | first | label "reason") }}{{ end }}{{ with printf "chain_waiting{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ or (. | first | label "exported_component") (. | first | label "component") }}{{ end }}'
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#archiveisbehind"
      - alert: ArchiveCannotBeRead
        expr: watcher_peer_gauge{op="is_readable"} == 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: '{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}the watcher cannot read {{ or $labels.exported_remote_responder_id $labels.remote_responder_id }}{{ with printf "chain_not_ready{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; not ready: {{ or (. | first | label "exported_reason") (. | first | label "reason") }}{{ end }}{{ with printf "chain_waiting{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ or (. | first | label "exported_component") (. | first | label "component") }}{{ end }}'
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#archivecannotberead"
      - alert: WatcherReadsNoArchive
        expr: max without (remote_responder_id) (watcher_peer_gauge{op="is_readable"}) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: '{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}the watcher can read no archive, so new blocks are not checked and get no timestamps{{ with printf "chain_not_ready{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; not ready: {{ or (. | first | label "exported_reason") (. | first | label "reason") }}{{ end }}{{ with printf "chain_waiting{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ or (. | first | label "exported_component") (. | first | label "component") }}{{ end }}'
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#watcherreadsnoarchive"
      - alert: WatcherIsBehind
        expr: (max by (network) (ledger_db_gauge{op="num_blocks"} or (((chain_source_blocks > (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or chain_source_blocks)) - on (network) group_right () (watcher_peer_gauge{op="watcher_blocks_synced"} + 1)) > (((((watcher_peer_gauge{op="watcher_blocks_synced"} + 1) == last_over_time((watcher_peer_gauge{op="watcher_blocks_synced"} + 1)[1m:30s] offset 5m)) > 0) * 0) or (((watcher_peer_gauge{op="watcher_blocks_synced"} + 1) * 0) + 10))
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: '{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}the watcher is {{ $value }} blocks behind on {{ or $labels.exported_remote_responder_id $labels.remote_responder_id }}{{ with printf "chain_not_ready{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; not ready: {{ or (. | first | label "exported_reason") (. | first | label "reason") }}{{ end }}{{ with printf "chain_waiting{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ or (. | first | label "exported_component") (. | first | label "component") }}{{ end }}'
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#watcherisbehind"
      - alert: WatcherIsBehindOnAllArchives
        expr: (max by (network) (ledger_db_gauge{op="num_blocks"} or (((chain_source_blocks > (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or chain_source_blocks)) - on (network) group_right () (chain_served_blocks{role=~"watcher",exported_role=""} or chain_served_blocks{exported_role=~"watcher"})) > (((((chain_served_blocks{role=~"watcher",exported_role=""} or chain_served_blocks{exported_role=~"watcher"}) == last_over_time((chain_served_blocks{role=~"watcher",exported_role=""} or chain_served_blocks{exported_role=~"watcher"})[1m:30s] offset 5m)) > 0) * 0) or (((chain_served_blocks{role=~"watcher",exported_role=""} or chain_served_blocks{exported_role=~"watcher"}) * 0) + 5))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}the watcher is {{ $value }} blocks behind on every archive, so those blocks have no timestamps{{ with printf "chain_not_ready{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; not ready: {{ or (. | first | label "exported_reason") (. | first | label "reason") }}{{ end }}{{ with printf "chain_waiting{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ or (. | first | label "exported_component") (. | first | label "component") }}{{ end }}'
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#watcherisbehindonallarchives"
      - alert: ArchivesBreakARule
        expr: (increase(watcher{op="violations"}[15m]) > 0 or (watcher{op="violations"} unless watcher{op="violations"} offset 15m)) > 0
        for: 0m
        labels:
          severity: critical
        annotations:
          summary: '{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}the watcher found a violation: an archive contains data that an honest node would not publish{{ with printf "chain_not_ready{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; not ready: {{ or (. | first | label "exported_reason") (. | first | label "reason") }}{{ end }}{{ with printf "chain_waiting{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ or (. | first | label "exported_component") (. | first | label "component") }}{{ end }}'
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#archivesbreakarule"
      - alert: ArchivesHaveTwoChains
        expr: watcher_gauge{op="has_block_mismatch"} == 1
        for: 0m
        labels:
          severity: critical
        annotations:
          summary: '{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}the watcher has recorded a violation that shows two different chains in its archives{{ with printf "chain_not_ready{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; not ready: {{ or (. | first | label "exported_reason") (. | first | label "reason") }}{{ end }}{{ with printf "chain_waiting{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ or (. | first | label "exported_component") (. | first | label "component") }}{{ end }}'
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#archiveshavetwochains"
  - name: mobilecoin-wallet-service
    rules:
      - alert: DepositsAreSeenLate
        expr: (((max by (network) (ledger_db_gauge{op="num_blocks"} or (((chain_source_blocks > (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or chain_source_blocks)) - on (network) group_right () (chain_served_blocks{role=~"wallet-service",exported_role=""} or chain_served_blocks{exported_role=~"wallet-service"})) > (((((chain_served_blocks{role=~"wallet-service",exported_role=""} or chain_served_blocks{exported_role=~"wallet-service"}) == last_over_time((chain_served_blocks{role=~"wallet-service",exported_role=""} or chain_served_blocks{exported_role=~"wallet-service"})[1m:30s] offset 5m)) > 0) * 0) or (((chain_served_blocks{role=~"wallet-service",exported_role=""} or chain_served_blocks{exported_role=~"wallet-service"}) * 0) + 10))) unless on (network, job, instance, part) (chain_not_ready{reason="scanning",exported_reason=""} or chain_not_ready{exported_reason="scanning"})) or on (network, job, instance, part) ((max by (network, job, instance, part) (wallet_service_network_blocks) - on (network, job, instance, part) group_right () wallet_service_local_blocks) > ((((wallet_service_local_blocks == last_over_time(wallet_service_local_blocks[1m:30s] offset 5m)) > 0) * 0) or ((wallet_service_local_blocks * 0) + 10)))
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: '{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}the wallet service is {{ $value }} blocks behind, so deposits are detected late{{ with printf "chain_not_ready{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; not ready: {{ or (. | first | label "exported_reason") (. | first | label "reason") }}{{ end }}{{ with printf "chain_waiting{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ or (. | first | label "exported_component") (. | first | label "component") }}{{ end }}'
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#depositsareseenlate"
      - alert: WalletServiceIsNotReady
        expr: wallet_service_ready == 0
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: '{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}the wallet service is not keeping up with the network, so balances and deposits are out of date{{ with printf "chain_not_ready{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; not ready: {{ or (. | first | label "exported_reason") (. | first | label "reason") }}{{ end }}{{ with printf "chain_waiting{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ or (. | first | label "exported_component") (. | first | label "component") }}{{ end }}'
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#walletserviceisnotready"
      - alert: AccountIsNotServed
        expr: wallet_service_unserved_accounts > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: The wallet service {{ $labels.instance }} cannot find payments to {{ $value }} accounts
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#accountisnotserved"
      - alert: MigratedBalanceDiffers
        expr: wallet_service_migration_mismatches > 0 unless wallet_service_migration_mismatches <= max_over_time(wallet_service_migration_mismatches[1d] offset 1d)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The wallet service {{ $labels.instance }} has {{ $value }} migrated accounts whose balance differs from the old database
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#migratedbalancediffers"
      - alert: DepositsAreUncertain
        expr: delta(wallet_service_uncertain_deposits[1h]) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: The wallet service {{ $labels.instance }} has new outputs that may be either deposits or change
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#depositsareuncertain"
      - alert: WithdrawalsAreNotSubmitted
        expr: (increase(wallet_service_payments_total{outcome="signed",exported_outcome=""}[15m]) > 2 or increase(wallet_service_payments_total{exported_outcome="signed"}[15m]) > 2)
        for: 0m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} could not submit {{ $value | humanize }} payments"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#withdrawalsarenotsubmitted"
      - alert: WithdrawalsFail
        expr: (increase(wallet_service_payments_total{outcome="failed",exported_outcome=""}[15m]) > 0 or increase(wallet_service_payments_total{exported_outcome="failed"}[15m]) > 0)
        for: 0m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} payments from {{ $labels.instance }} failed"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#withdrawalsfail"
      - alert: WithdrawalsWait
        expr: min_over_time(wallet_service_pending_payments[10m]) > 0 and changes(wallet_service_network_blocks[10m]) > 5
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Payments from {{ $labels.instance }} remain pending although new blocks are being produced
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#withdrawalswait"
      - alert: NetworkDoesNotAnswer
        expr: increase(wallet_service_network_failures_total[10m]) > 10
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The wallet service {{ $labels.instance }} is getting no response from nodes or archives
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#networkdoesnotanswer"
      - alert: WrongApiKeys
        expr: (rate(wallet_service_calls_total{outcome="refused",exported_outcome=""}[5m]) > 0.1 or rate(wallet_service_calls_total{exported_outcome="refused"}[5m]) > 0.1)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The wallet service {{ $labels.instance }} is receiving requests without a valid API key
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#wrongapikeys"
  - name: mobilecoin-wallet-standby
    rules:
      - alert: WalletDatabaseIsUnreachable
        expr: wallet_service_database_up == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} cannot use its wallet database"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#walletdatabaseisunreachable"
      - alert: WalletDatabaseLostWrites
        expr: wallet_service_database_lost_writes == 1
        for: 0m
        labels:
          severity: critical
        annotations:
          summary: The wallet database of {{ $labels.instance }} has lost writes, so the service has stopped
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#walletdatabaselostwrites"
      - alert: NoActiveWalletService
        expr: min by (network, job) (wallet_service_standby) == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: Every wallet service is a standby, so no deposits are reported and no withdrawals are sent
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#noactivewalletservice"
  - name: mobilecoin-explorer
    rules:
      - alert: ExplorerIndexIsBehind
        expr: (max by (network, job, instance, part) (explorer_ledger_blocks) - on (network, job, instance, part) group_right () explorer_blocks) > ((((explorer_blocks == last_over_time(explorer_blocks[1m:30s] offset 5m)) > 0) * 0) or ((explorer_blocks * 0) + 10))
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}the explorer's index is {{ $value }} blocks behind its ledger{{ with printf \"chain_not_ready{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}\" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; not ready: {{ or (. | first | label \"exported_reason\") (. | first | label \"reason\") }}{{ end }}{{ with printf \"chain_waiting{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}\" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ or (. | first | label \"exported_component\") (. | first | label \"component\") }}{{ end }}"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#explorerindexisbehind"
      - alert: ExplorerLedgerStandsStill
        expr: ((max by (network) (ledger_db_gauge{op="num_blocks"} or (((chain_source_blocks > (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or (chain_network_blocks{role=~"ledger-sync|wallet-service",exported_role=""} or chain_network_blocks{exported_role=~"ledger-sync|wallet-service"})) or chain_source_blocks)) - on (network) group_right () explorer_ledger_blocks) > ((((explorer_ledger_blocks == last_over_time(explorer_ledger_blocks[1m:30s] offset 5m)) > 0) * 0) or ((explorer_ledger_blocks * 0) + 10))) or ((max by (network, job, instance, part) ((chain_network_blocks{role=~"explorer",exported_role=""} or chain_network_blocks{exported_role=~"explorer"})) - on (network, job, instance, part) group_right () explorer_ledger_blocks) > ((((explorer_ledger_blocks == last_over_time(explorer_ledger_blocks[1m:30s] offset 5m)) > 0) * 0) or ((explorer_ledger_blocks * 0) + 10)))
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}the explorer's ledger is {{ $value }} blocks behind the network{{ with printf \"chain_not_ready{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}\" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; not ready: {{ or (. | first | label \"exported_reason\") (. | first | label \"reason\") }}{{ end }}{{ with printf \"chain_waiting{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}\" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}; waiting for: {{ or (. | first | label \"exported_component\") (. | first | label \"component\") }}{{ end }}"
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#explorerledgerstandsstill"
      - alert: ExplorerFails
        expr: (increase(explorer_requests_total{status="500",exported_status=""}[10m]) > 0 or increase(explorer_requests_total{exported_status="500"}[10m]) > 0)
        for: 0m
        labels:
          severity: warning
        annotations:
          summary: The explorer {{ $labels.instance }} failed a request with an internal error
          runbook_url: "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}/alerts.md#explorerfails"
