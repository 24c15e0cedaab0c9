# hostvars has the inventory, host_vars, group_vars and -e, but not vars.yaml. It also has results, so this task must be the first.
- name: Check that every setting is known
  vars:
    unknown: "{{ hostvars[inventory_hostname] | select('match', '(?i)fog[_-]') | reject('in', fog_known_settings) | sort }}"
  ansible.builtin.assert:
    that: unknown | length == 0
    fail_msg: >-
      Unknown setting: {{ unknown | join(", ") }}. Correct or remove it in the inventory, host_vars, group_vars or -e.
      See deploy/fog/inventory.example.yaml. Nothing was changed.
    quiet: true

- name: Check that the inventory is complete
  ansible.builtin.assert:
    that: item.holds
    fail_msg: "{{ item.problem }} See deploy/fog/inventory.example.yaml."
    quiet: true
  loop_control: { label: "{{ item.setting }}" }
  loop:
    - setting: fog_private_address
      holds: "{{ fog_private_address | default('') | string is match('[0-9]{1,3}([.][0-9]{1,3}){3}$') }}"
      problem: Set fog_private_address to this machine's private IPv4 address.
    - setting: fog_domain
      holds: "{{ fog_domain | default('') | string is match('[a-z0-9-]+([.][a-z0-9-]+)+$') }}"
      problem: Set fog_domain to your domain, in lowercase, and without a scheme or a port.
    - setting: fog_package
      holds: "{{ fog_package | default('') | string is abs and fog_package is file }}"
      problem: Set fog_package to the absolute path of the release's package on this computer.
    - setting: fog_network
      holds: "{{ fog_network is defined and (fog_has_preset or (fog_network | string is abs and fog_network is file)) }}"
      problem: Set fog_network to mainnet, testnet, or the absolute path of a network description.
    - setting: fog_backup_storage
      holds: "{{ fog_backup_storage | default('') | string is match('/.') }}"
      problem: Set fog_backup_storage to the directory at which the backup storage is mounted.
    - setting: fog_database_url
      holds: >-
        {{ (fog_database_url is string) if fog_has_external_database
           else not (fog_database_ca is defined or fog_provider_guarantees_commits is defined or fog_wants_move) }}
      problem: Set fog_database_url to the URL of your PostgreSQL. To use the built-in database, remove it and its related settings.
    - setting: fog_database_ca
      holds: >-
        {{ fog_database_ca is not defined or (fog_database_ca | string is abs and fog_database_ca is file
           and "sslrootcert=" not in fog_database_url | default("") | string) }}
      problem: If you set fog_database_ca, it must be the absolute path of a file on this computer, and the URL must have no sslrootcert.
    - setting: fog_provider_guarantees_commits
      holds: "{{ fog_provider_guarantees_commits | default(false) is boolean }}"
      problem: If you set fog_provider_guarantees_commits, it must be true or false.
    - setting: fog_alert_webhook
      holds: "{{ fog_alert_webhook | default('') | string is match('https?://[^ ]+$') }}"
      problem: Set fog_alert_webhook to the URL that should receive alerts.
    - setting: fog_heartbeat_webhook
      holds: "{{ fog_heartbeat_webhook | default('', true) | string is match('(https?://[^ ]+)?$') }}"
      problem: If you set fog_heartbeat_webhook, it must be the URL that should receive the heartbeat.
    - setting: fog_require_tokens
      holds: "{{ fog_require_tokens | default('') is boolean }}"
      problem: Set fog_require_tokens to true if wallets need a token from your backend, or to false if anyone may use this Fog.
    - setting: fog_pccs_url
      holds: "{{ not fog_uses_sgx or fog_pccs_url | default('') | string is match('https?://') }}"
      problem: Set fog_pccs_url to the URL of your provider's PCCS.
    - setting: fog_archives
      holds: >-
        {{ fog_archives is not defined or (fog_archives | type_debug in ["list", "AnsibleSequence"] and fog_archives | length > 0
           and fog_archives | map("string") | reject("match", "((https?|s3|file)://|/)[^ ]+$") | list == []) }}
      problem: If you set fog_archives, it must be a list of https, http, s3 or file URLs.
    - setting: fog_development_root
      holds: "{{ fog_uses_sgx or (not fog_has_preset | default(false) and fog_development_root is abs and fog_development_root is directory) }}"
      problem: Only a private network can simulate enclaves, with the absolute path of its development authority's directory.
    - setting: fog_tls_certificate
      holds: >-
        {{ (fog_tls_certificate is defined) == (fog_tls_key is defined)
           and [fog_tls_certificate | default(omit), fog_tls_key | default(omit), fog_tls_ca | default(omit)]
             | reject("eq", omit) | reject("file") | list == [] }}
      problem: Set both fog_tls_certificate and fog_tls_key, or neither. They and fog_tls_ca must name existing files.

- name: Read the package's enclaves
  ansible.builtin.command: # noqa: command-instead-of-module
    argv: [tar, -xzOf, "{{ fog_package }}", package/lib/cli/commands/enclave/enclaves.lock.json]
  delegate_to: localhost
  vars: { ansible_become: false }
  register: fog_package_lock
  changed_when: false
  check_mode: false

# The script module would use a terminal, which mixes the login shell's messages and all warnings into the output.
- name: Inspect the machine
  ansible.builtin.shell:
    cmd: >-
      sh -c "$(cat)" inspect-machine.sh {{ fog_private_address }} {{ fog_backup_storage | quote }} {{ fog_domain }}
      {{ fog_other_address | quote }}
    stdin: "{{ lookup('ansible.builtin.file', 'inspect-machine.sh') }}"
  register: fog_inspection
  changed_when: false
  check_mode: false

- name: Record what the machine holds
  ansible.builtin.set_fact:
    fog_machine: "{{ fog_inspection.stdout | from_yaml }}"

- name: Check the machine
  ansible.builtin.assert:
    that: item.holds
    fail_msg: "{{ item.problem }} Nothing was changed."
    quiet: true
  loop_control: { label: "{{ item.subject }}" }
  loop:
    - subject: system
      holds: "{{ fog_machine.is_debian_12 and fog_machine.is_root }}"
      problem: The machine must run Debian 12, and Ansible must log in as root or use --become.
    - subject: installation
      holds: "{{ fog_machine.is_managed or not (fog_machine.has_settings or fog_machine.has_host_files or fog_machine.has_database) }}"
      problem: >-
        This machine has Fog's files or a PostgreSQL database that the playbook did not install. Use a blank machine, or keep
        maintaining this one by docs/operators/fog-maintenance.md and docs/operators/fog-recovery.md.
    - subject: private address
      holds: "{{ fog_machine.has_address and hostvars.first.fog_private_address != hostvars.second.fog_private_address }}"
      problem: Each machine needs its own private address, and this one must have {{ fog_private_address }}.
    - subject: domain
      holds: "{{ fog_machine.resolves_domain }}"
      problem: "{{ fog_domain }} does not resolve on this machine. Point it at the machines' public addresses, or at their balancer."
    - subject: backup storage
      holds: "{{ fog_machine.is_mounted }}"
      problem: Nothing is mounted at {{ fog_backup_storage }}, so backups would stay on this machine. Mount the storage.
    - subject: Node.js
      holds: "{{ fog_install_node | default(true) | bool or fog_machine.has_node }}"
      problem: Install Node.js 26 and npm in /usr or /usr/local, or remove fog_install_node from the inventory.
    - subject: memory
      holds: "{{ fog_machine.memory_bytes >= fog_memory_bytes }}"
      problem: >-
        Expected at least {{ (fog_memory_bytes / 1e9) | round(1) }} GB of memory, got {{ (fog_machine.memory_bytes / 1e9) | round(1) }} GB.
    - subject: enclave memory
      holds: "{{ not fog_uses_sgx or fog_machine.enclave_memory_bytes >= fog_enclave_memory_bytes }}"
      problem: >-
        Expected at least {{ (fog_enclave_memory_bytes / 1e9) | round(1) }} GB of SGX enclave memory, got
        {{ (fog_machine.enclave_memory_bytes / 1e9) | round(1) }} GB. Enable SGX and raise its memory in the firmware, or use another machine.
