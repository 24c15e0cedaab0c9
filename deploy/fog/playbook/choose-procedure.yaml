# The database's machine records an unfinished procedure, so that the next run continues it.
- name: Choose the procedure
  vars:
    machines: "{{ fog_machines | map('extract', hostvars, 'fog_machine') | list }}"
    unfinished: "{{ machines | map(attribute='unfinished') | select | first | default('') }}"
  ansible.builtin.set_fact:
    fog_procedure: >-
      {{ unfinished or ("create" if fog_wants_creation else "rebuild" if fog_wants_rebuild else "move" if fog_wants_move
         else "failover" if fog_is_alone and not (fog_machine.has_database or fog_has_external_database) else "update") }}

# The database stays where it is. A rebuild restores it on a blank machine that has a host's backup.
# With an external database, a blank machine joins the one that has a host.
- name: Choose the database's machine
  vars:
    machines: "{{ dict(fog_machines | zip(fog_machines | map('extract', hostvars, 'fog_machine'))) | dict2items }}"
    blank: "{{ machines | rejectattr('value.has_host_files') | rejectattr('value.has_database') | list }}"
    for_rebuild: "{{ blank | selectattr('value.has_backup') | list + blank if fog_procedure == 'rebuild' else [] }}"
    with_host: "{{ machines | selectattr('value.has_host') | list if fog_has_external_database else [] }}"
    candidates: >-
      {{ machines | selectattr("value.unfinished") | list + for_rebuild + machines | selectattr("value.has_database") | list
         + with_host + machines }}
  ansible.builtin.set_fact:
    fog_database_machine: "{{ candidates[0].key }}"

# The built-in database, or its archive, would be an outdated copy.
- name: Check that the inventory names the hosts' database
  ansible.builtin.assert:
    that: fog_has_external_database or not fog_machine.uses_external_database | default(false)
    fail_msg: >-
      This host or its backup uses a database that the playbook did not install. Set fog_database_url to that database's URL.
      If you have only edited the built-in database's URL, undo that. Nothing was changed.
    quiet: true

- name: Check that the procedure is safe
  vars:
    machines: "{{ fog_machines | map('extract', hostvars, 'fog_machine') | list }}"
    others: "{{ fog_machines | difference([inventory_hostname]) | map('extract', hostvars, 'fog_machine') | list }}"
    is_blank: "{{ not (fog_machine.has_host_files or fog_machine.has_database) }}"
    is_started: "{{ fog_machine.unfinished != '' }}"
    # An unfinished creation has made the archive only if it has a database, and the rest only if it has a host.
    has_other_fog: >-
      {{ (not fog_machine.has_host and (others | selectattr("has_host_files") | list + machines | selectattr("has_any_backup") | list) != [])
         or (not fog_machine.has_database and machines | selectattr("has_archive") | list != []) }}
  ansible.builtin.assert:
    that: item.holds
    fail_msg: "{{ item.problem }} Nothing was changed."
    quiet: true
  loop_control: { label: "{{ item.subject }}" }
  when: inventory_hostname == fog_database_machine
  loop:
    - subject: variables
      holds: >-
        {{ not (fog_wants_creation and fog_procedure != "create" or fog_wants_rebuild and fog_procedure != "rebuild"
                or fog_wants_move and fog_procedure != "move") }}
      problem: This run is a {{ fog_procedure }} run, so it cannot have the variable of another procedure.
    - subject: move
      holds: "{{ fog_procedure != 'move' or (fog_has_external_database and not fog_is_alone and (fog_machine.has_database or is_started)) }}"
      problem: >-
        A move needs fog_database_url, both machines and the built-in database. If Fog has already moved, remove fog_move_database.
    - subject: one machine
      holds: "{{ not fog_is_alone or (fog_machine.has_host and fog_procedure != 'create' and not fog_wants_rebuild) }}"
      problem: >-
        fog_continue_on must name a machine that has a Fog host, and cannot be combined with a creation or a rebuild. If no machine
        survives, follow "Rebuild with the playbook" in docs/operators/fog-recovery.md.
    - subject: existing Fog
      holds: "{{ fog_procedure != 'update' or machines | selectattr('has_host') | list != [] }}"
      problem: >-
        Neither machine has a Fog host. To create a new Fog, add -e fog_create=true. If these machines replace lost ones,
        follow "Rebuild with the playbook" in docs/operators/fog-recovery.md.
    - subject: existing database
      holds: >-
        {{ fog_procedure != "update" or fog_has_external_database or fog_machine.has_database
           or machines | selectattr("has_host") | list == [] }}
      problem: >-
        Neither machine has the database, so this Fog has lost its database or that database's machine. Follow "Continue on the
        second machine" in docs/operators/fog-recovery.md.
    - subject: built-in database
      holds: "{{ not fog_has_external_database or fog_procedure == 'move' or machines | selectattr('has_database') | list == [] }}"
      problem: >-
        This Fog has the built-in database. Follow "Move to an external database" in docs/operators/fog-go-live.md, or remove
        fog_database_url.
    - subject: database's host
      holds: "{{ fog_procedure not in ['update', 'move'] or fog_machine.has_host or not fog_machine.has_database }}"
      problem: >-
        This machine has a database, but no Fog host. Restore its directory with mobilecoin fog restore-host
        {{ fog_host_backup }}, and repeat this command.
    - subject: one database
      holds: "{{ others | selectattr('has_database') | list == [] }}"
      problem: >-
        The other machine has a database, and two copies would diverge and damage their archive. If that is Fog's database, an ordinary
        run without fog_rebuild joins a blank machine to it. If both have one, follow "One primary" in
        docs/operators/fog-built-in-database.md.
    - subject: creation
      holds: "{{ fog_procedure != 'create' or not (has_other_fog or not (is_blank or is_started)) }}"
      problem: >-
        A machine or the backup storage shows that a Fog exists, and a new one would give its users other addresses. Remove
        fog_create. To recover that Fog, follow docs/operators/fog-recovery.md. Another Fog needs its own machines and storage.
    - subject: blank machine
      holds: "{{ fog_procedure != 'rebuild' or is_blank or is_started }}"
      problem: >-
        Each machine has a host directory or a database, which a rebuild never overwrites. If they work, remove fog_rebuild.
        Otherwise, follow docs/operators/fog-recovery.md.
    - subject: old machines
      holds: "{{ fog_has_confirmation or fog_has_external_database or not (fog_is_alone or fog_restores_database and not is_started) }}"
      problem: >-
        Two copies of the database would diverge, and damage its archive. Make sure that each lost machine is off and cannot
        restart, and then add -e fog_old_machines_are_off=true.
    - subject: other machine
      holds: "{{ not fog_is_alone or not fog_machine.is_other_running }}"
      problem: >-
        The other machine reports that it is running the database. If it works, remove fog_continue_on. Otherwise, turn it off.
    - subject: record
      holds: >-
        {{ fog_procedure != "update" or not fog_machine.has_database or fog_machine.has_record or fog_has_confirmation
           or others | selectattr("has_host") | list != [] }}
      problem: >-
        The backup storage does not record where the database runs, and a blank machine cannot confirm that it is here. Make sure that
        the lost machine is off and cannot restart, and then add -e fog_old_machines_are_off=true.
    - subject: archive
      holds: "{{ not fog_restores_database or fog_machine.has_archive }}"
      problem: >-
        This run needs the database's archive in {{ fog_backup_storage }}. Mount the storage that the lost machine used, or follow
        "Continue without an archive" in docs/operators/fog-built-in-database.md.
    - subject: host's backup
      holds: "{{ fog_procedure != 'rebuild' or fog_machine.has_host or fog_machine.backed_up_enclaves != '' }}"
      problem: >-
        A rebuild needs host-{{ fog_private_address }}.tar from mobilecoin fog backup-host in {{ fog_backup_storage }}. Give a blank machine
        a lost one's private address. If a machine survives, follow "Continue on the second machine" in docs/operators/fog-recovery.md instead.

- name: Check that the external database suits the procedure
  vars:
    is_started: "{{ fog_machine.unfinished != '' }}"
    hosts: "{{ fog_machines | map('extract', hostvars, 'fog_machine') | selectattr('has_host') | list }}"
    peer_addresses: "{{ hosts | map(attribute='peer_address') | map('b64decode') | list }}"
    on_other_url: >-
      {{ hosts | selectattr("is_host_running") | rejectattr("database_checksum", "eq", fog_complete_database_url | hash("sha256")) | list }}
    needs_empty: "{{ fog_procedure == 'create' or fog_copies_database }}"
    checks:
      - subject: empty database
        holds: "{{ not needs_empty or is_started or fog_database.is_empty }}"
        problem: The database of fog_database_url has tables, but a {{ fog_procedure }} run needs an empty one. Create a database for this Fog.
      - subject: Fog's database
        holds: "{{ needs_empty or fog_database.has_keys }}"
        problem: >-
          The database of fog_database_url has no Fog. Correct the URL. If its data is lost, follow "Restore without an archive" in
          docs/operators/fog-restore-database.md first.
      # The hosts restart one at a time, so they would write to two databases.
      - subject: same database
        holds: >-
          {{ needs_empty or is_started or on_other_url == [] or fog_database.running_hosts | intersect(peer_addresses) != [] }}
        problem: >-
          fog_database_url has changed, and the running hosts do not write to that database. Correct the URL. If the old one no longer
          works, run systemctl stop mobilecoin-fog on both machines, and repeat this command.
  ansible.builtin.assert:
    that: item.holds
    fail_msg: "{{ item.problem }} Nothing was changed."
    quiet: true
  loop_control: { label: "{{ item.subject }}" }
  when: inventory_hostname == fog_database_machine and fog_has_external_database
  loop: "{{ checks if fog_has_external_database else [] }}"

# A blank machine is compared with its backup only if it will be restored from it.
- name: Check that the inventory describes this Fog
  vars:
    is_restored: "{{ fog_procedure == 'rebuild' and fog_machine.has_backup and not fog_machine.has_host }}"
    has_settings: "{{ fog_machine.has_host or is_restored }}"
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

- name: Choose the stage of an upgrade
  ansible.builtin.import_tasks: choose-upgrade.yaml

# A recovery must not wait for an upgrade, so the next ordinary run reports it. A blank machine gets the latest release.
- name: Check that Node.js has no known remote crash
  vars:
    installed: "{{ fog_machine.node_version | default('') | b64decode }}"
    required: "{{ lookup('ansible.builtin.file', 'first-safe-node.txt') }}"
  ansible.builtin.assert:
    that: installed == "" or installed is version(required, ">=")
    fail_msg: >-
      Node.js {{ installed }} lets any client crash a TLS or HTTP/2 server. Install the latest Node.js 26, at least {{ required }}, on this
      machine (from NodeSource: apt-get update && apt-get install nodejs). Then run the playbook again, which restarts one host at a time.
      Nothing was changed.
    quiet: true
  when: not (fog_restores_database or fog_is_alone)
