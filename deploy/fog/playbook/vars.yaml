# Constants and derived values. The operator's settings are in the inventory.
ansible_pipelining: true

# Everything that an operator may set, in the inventory or with -e. The playbook rejects any other name that starts with fog_.
fog_known_settings:
  - fog_alert_webhook
  - fog_archives
  - fog_backup_storage
  - fog_continue_on
  - fog_create
  - fog_database_ca
  - fog_database_url
  - fog_development_root
  - fog_domain
  - fog_heartbeat_webhook
  - fog_install_node
  - fog_key_destinations
  - fog_move_database
  - fog_network
  - fog_old_machines_are_off
  - fog_package
  - fog_pccs_url
  - fog_private_address
  - fog_provider_guarantees_commits
  - fog_rebuild
  - fog_require_tokens
  - fog_switch_enclaves
  - fog_tls_ca
  - fog_tls_certificate
  - fog_tls_key

fog_host_directory: /var/lib/mobilecoin-fog
fog_host_backup: /mnt/fog-backup/host-{{ fog_private_address }}.tar
# Its existence shows that the playbook installed the machine.
fog_state_directory: /etc/mobilecoin/playbook
fog_package_copy: "{{ fog_state_directory }}/package.tgz"
fog_settings_file: "{{ fog_state_directory }}/fog.env"
fog_claim_file: /etc/mobilecoin/primary/claim
fog_ca_file: /usr/local/share/ca-certificates/fog.crt
fog_database_ca_file: /etc/mobilecoin/database-ca.pem
fog_network_copy: /etc/mobilecoin/network.json
fog_enclaves_directory: /etc/mobilecoin/enclaves
fog_root_key: "{{ fog_host_directory }}/certificates/root.key"
fog_signing_key: /root/.config/gramine/enclave-key.pem

fog_uses_sgx: "{{ fog_development_root is not defined }}"
fog_has_preset: "{{ fog_network in ['mainnet', 'testnet'] }}"
fog_wants_creation: "{{ fog_create | default(false) | bool }}"
fog_wants_rebuild: "{{ fog_rebuild | default(false) | bool }}"
fog_wants_move: "{{ fog_move_database | default(false) | bool }}"
fog_wants_switch: "{{ fog_switch_enclaves | default(false) | bool }}"
# The first run of an upgrade leaves the running hosts alone.
fog_skips_setup: "{{ ansible_check_mode or fog_upgrade_stage == 'prepare' }}"
fog_has_confirmation: "{{ fog_old_machines_are_off | default(false) | bool }}"
fog_is_alone: "{{ fog_continue_on is defined }}"
# The names of this run's machines. Either one can have the database, and choose-procedure.yaml sets fog_database_machine.
# With an external database, that is only the machine that a run handles first.
fog_machines: "{{ [fog_continue_on] if fog_is_alone else ['first', 'second'] }}"
fog_other_address: "{{ hostvars['second' if inventory_hostname == 'first' else 'first'].fog_private_address }}"
fog_has_external_database: "{{ fog_database_url is defined }}"
fog_restores_database: "{{ fog_procedure in ['rebuild', 'failover'] and not fog_has_external_database }}"
# A move copies nothing if the built-in database is already retired, or if the operator has pointed every host at another one.
fog_copies_database: >-
  {{ fog_procedure == "move" and fog_machine.has_database and fog_machines | map("extract", hostvars, "fog_machine")
     | selectattr("has_host") | rejectattr("uses_external_database") | list != [] }}
fog_complete_database_url: >-
  {{ fog_database_url ~ ("" if "?" in fog_database_url else "?")
     ~ ("" if "target_session_attrs=" in fog_database_url else "&target_session_attrs=read-write")
     ~ ("" if "sslrootcert=" in fog_database_url else "&sslrootcert=" ~ (fog_database_ca_file if fog_database_ca is defined else "system")) }}

fog_enclave_names: [fog-ingest, fog-view, fog-ledger]
# The subdirectory of fog_enclaves_directory with the package's signed enclaves. Its name is the same on both machines.
fog_next_set: release-{{ (fog_package_lock.stdout | hash("sha256"))[:12] }}
# The number of outputs for which new enclaves are signed, and the enclave memory that they need.
fog_signed_outputs: 12582912
fog_enclave_memory_bytes: 51539607552
# The ordinary memory for the processes and PostgreSQL. A host with simulated enclaves also checks that its maps fit.
fog_memory_bytes: 3500000000

fog_environment: >-
  {{ {"MC_FOG_DIR": fog_host_directory, "DEBIAN_FRONTEND": "noninteractive", "LC_ALL": "C.UTF-8", "XDG_CONFIG_HOME": "/root/.config"}
     | combine({"NODE_EXTRA_CA_CERTS": fog_ca_file} if fog_tls_ca is defined else {}) }}
fog_if_changed: sh {{ fog_state_directory }}/run-if-changed.sh
fog_command: runuser -u mobilecoin -- env --chdir={{ fog_host_directory }} mobilecoin fog
# A wait reads the status at the first interval, and fails if it sees no progress during the second.
fog_poll_seconds: 2
fog_stall_seconds: 1200
# A running host counts as broken if it does not work for this long.
fog_recovery_seconds: 30
fog_request_certificate: "{{ fog_if_changed }} certbot 'sh deploy/fog/obtain-certificate.sh'"
fog_verify_certificate: >-
  openssl verify -verify_hostname {{ fog_domain }} -untrusted /etc/mobilecoin/tls/fullchain.pem /etc/mobilecoin/tls/fullchain.pem
fog_address_flags: --listen {{ fog_private_address }}:8443 --peer-address {{ fog_private_address }}:8090
fog_network_flags: >-
  --url fog://{{ fog_domain }} --network {{ fog_network if fog_has_preset else fog_network_copy }}
  {{ ("--archives " ~ (fog_archives | map("quote") | join(" "))) if fog_archives is defined else "" }}
# The files whose changes need a restart of the host.
fog_service_inputs: >-
  {{ fog_package_copy }} {{ fog_host_directory }}/fog.toml {{ fog_host_directory }}/network.json {{ fog_ca_file }}
  /etc/systemd/system/mobilecoin-fog.service /etc/systemd/system/mobilecoin-fog.service.d /usr/bin/node /usr/local/bin/node
