# The first machine records an unfinished creation or rebuild, so that the next run continues it.
- name: Choose the procedure
  ansible.builtin.set_fact:
    fog_procedure: >-
      {{ hostvars.first.fog_machine.unfinished or ("create" if fog_wants_creation else "rebuild" if fog_wants_rebuild else "update") }}

- name: Check that the procedure is safe
  vars:
    first: "{{ hostvars.first.fog_machine }}"
    second: "{{ hostvars.second.fog_machine }}"
    is_first_blank: "{{ not (first.has_host_files or first.has_database) }}"
    # An unfinished creation has made the archive only if it has a database, and the rest only if it has a host.
    has_other_fog: >-
      {{ (not first.has_host and (second.has_host_files or first.has_any_backup or second.has_any_backup))
         or (not first.has_database and (first.has_archive or second.has_archive)) }}
  ansible.builtin.assert:
    that: item.holds
    fail_msg: "{{ item.problem }} Nothing was changed."
    quiet: true
  loop_control: { label: "{{ item.subject }}" }
  when: inventory_hostname == "first"
  loop:
    - subject: variables
      holds: "{{ not (fog_wants_creation and fog_procedure != 'create' or fog_wants_rebuild and fog_procedure != 'rebuild') }}"
      problem: This run must {{ fog_procedure }} the Fog, so it cannot have the variable of the other procedure.
    - subject: existing Fog
      holds: "{{ fog_procedure != 'update' or first.has_host }}"
      problem: >-
        The first machine has no Fog host. To create a new Fog, add -e fog_create=true. If this machine replaces a lost one,
        follow "Rebuild with the playbook" in docs/operators/fog-recovery.md.
    - subject: existing database
      holds: "{{ fog_procedure != 'update' or not first.has_host or first.has_database }}"
      problem: The first machine has lost its database. Restore it by docs/operators/fog-backup.md.
    - subject: creation
      holds: "{{ fog_procedure != 'create' or not (has_other_fog or not (is_first_blank or first.unfinished)) }}"
      problem: >-
        A machine or the backup storage shows that a Fog exists, and a new one would give its users other addresses. Remove
        fog_create. To recover that Fog, follow docs/operators/fog-recovery.md. Another Fog needs its own machines and storage.
    - subject: blank machine
      holds: "{{ fog_procedure != 'rebuild' or is_first_blank or first.unfinished != '' }}"
      problem: >-
        The first machine has a host directory or a database, which a rebuild never overwrites. If it works, remove fog_rebuild.
        Otherwise, follow docs/operators/fog-recovery.md.
    - subject: old machines
      holds: "{{ fog_procedure != 'rebuild' or first.unfinished != '' or fog_old_machines_are_off | default(false) | bool }}"
      problem: >-
        Two copies of the database would diverge, and damage its archive. Make sure that each lost machine is off and cannot
        restart, and then add -e fog_old_machines_are_off=true.
    - subject: backups
      holds: "{{ fog_procedure != 'rebuild' or (first.has_archive and first.backed_up_enclaves != '') }}"
      problem: >-
        A rebuild needs the database's archive in {{ fog_backup_storage }}, and host-{{ fog_private_address }}.tar from mobilecoin fog
        backup-host. Mount the lost machine's storage and use its private address, or follow docs/operators/fog-recovery.md.

# A blank machine is compared with its backup only if it will be restored from it.
- name: Check that the inventory describes this Fog
  vars:
    is_restored: "{{ fog_procedure == 'rebuild' and fog_machine.has_backup and not fog_machine.has_host }}"
    has_settings: "{{ fog_machine.has_host or is_restored }}"
    locks: >-
      {{ [fog_machine.installed_enclaves, fog_machine.backed_up_enclaves if is_restored else ""]
         | select | map("b64decode") | map("from_json") | list + [fog_package_lock.stdout | from_json] }}
  ansible.builtin.assert:
    that: item.holds
    fail_msg: "{{ item.problem }} Nothing was changed."
    quiet: true
  loop_control: { label: "{{ item.subject }}" }
  loop:
    - subject: domain
      holds: "{{ not has_settings or fog_machine.url | b64decode == 'fog://' ~ fog_domain }}"
      problem: This Fog's URL is {{ fog_machine.url | b64decode }}, which is in its users' addresses. Set fog_domain back.
    - subject: private address
      holds: "{{ not has_settings or fog_machine.peer_address | b64decode == fog_private_address ~ ':8090' }}"
      problem: This host's address is {{ fog_machine.peer_address | b64decode }}. Set fog_private_address back.
    - subject: tokens
      holds: "{{ not has_settings or fog_machine.requires_tokens == fog_require_tokens }}"
      problem: >-
        fog_require_tokens differs from the host's fog.toml. To change it, first change client_secret_file on each host by
        "Wallet tokens" in docs/operators/fog-configuration.md.
    - subject: archives and PCCS
      holds: >-
        {{ not has_settings or ((not fog_uses_sgx or fog_machine.pccs_url | b64decode == fog_pccs_url)
           and (fog_archives is not defined or fog_machine.archives | b64decode | regex_findall('"([^"]*)"') == fog_archives)) }}
      problem: >-
        fog_archives or fog_pccs_url differs from the host's fog.toml, which the playbook never rewrites. First change archives or
        pccs_url in {{ fog_host_directory }}/fog.toml on each machine. A rebuild needs the values in its backup.
    - subject: enclaves
      holds: >-
        {{ [locks | map(attribute="bundles.fog-ingest.sha256"), locks | map(attribute="bundles.fog-view.sha256"),
            locks | map(attribute="bundles.fog-ledger.sha256")] | map("unique") | map("length") | max == 1 }}
      problem: >-
        The package has other enclaves than this host or its backup, so wallets would reject them. Use the package that the host ran,
        and follow "Upgrade" in docs/operators/fog-maintenance.md.
