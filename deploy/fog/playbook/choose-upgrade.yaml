# A package with other enclaves takes two runs. The first leaves the package's lock on each machine, as proof that it has finished.
- name: Compare the package's enclaves with those of the machine
  vars:
    is_restored: "{{ fog_procedure == 'rebuild' and fog_machine.has_backup and not fog_machine.has_host }}"
    # Under SGX, a release with another Node.js has other measurements, even if its bundles are the same.
    wanted: "{{ fog_enclave_names | map('extract', (fog_package_lock.stdout | from_json).bundles) | list }}"
    fields: "{{ ['sha256', 'securityVersion'] if fog_uses_sgx else ['sha256'] }}"
    locks:
      installed: "{{ fog_machine.installed_enclaves }}"
      restored: "{{ fog_machine.backed_up_enclaves if is_restored else '' }}"
      prepared: "{{ fog_machine.prepared_enclaves | default('') }}"
  ansible.builtin.set_fact:
    fog_other_locks: >-
      {%- set other = [] -%}
      {%- for name, lock in locks.items() if lock -%}
      {%- set found = fog_enclave_names | map("extract", (lock | b64decode | from_json).bundles) | list -%}
      {%- for field in fields if found | map(attribute=field) | list != wanted | map(attribute=field) | list -%}
      {%- set _ = other.append(name) -%}
      {%- endfor -%}
      {%- endfor -%}
      {{ other | unique + ([] if locks.prepared else ["prepared"]) if "installed" in other else other | reject("eq", "prepared") | list }}

- name: Choose the stage of an upgrade
  vars:
    machines: "{{ fog_machines | map('extract', hostvars, 'fog_machine') | list }}"
    other_locks: "{{ fog_machines | map('extract', hostvars, 'fog_other_locks') | flatten }}"
    can_upgrade: "{{ fog_procedure == 'update' and not fog_is_alone and machines | rejectattr('has_host') | list == [] }}"
    is_switching: "{{ machines | map(attribute='is_switching', default=false) | select | list != [] }}"
  ansible.builtin.set_fact:
    fog_can_upgrade: "{{ can_upgrade }}"
    fog_is_prepared: "{{ 'prepared' not in other_locks }}"
    fog_is_switching: "{{ is_switching }}"
    fog_upgrade_stage: >-
      {{ "none" if not (can_upgrade and ("installed" in other_locks or is_switching)) else "switch" if fog_wants_switch else "prepare" }}

- name: Check that the package's enclaves can run
  ansible.builtin.assert:
    that: item.holds
    fail_msg: "{{ item.problem }} Nothing was changed."
    quiet: true
  loop_control: { label: "{{ item.subject }}" }
  loop:
    - subject: enclaves
      holds: "{{ fog_upgrade_stage != 'none' or fog_other_locks | reject('eq', 'prepared') | list == [] }}"
      problem: >-
        The package has other enclaves than {{ "the backup " ~ fog_host_backup if "restored" in fog_other_locks else "this host" }},
        and only an ordinary run with two existing hosts can upgrade them. Use the package of that release, and then
        follow "Upgrade" in docs/operators/fog-maintenance.md.
    - subject: switch
      holds: "{{ fog_can_upgrade or not fog_wants_switch }}"
      problem: A switch needs two existing hosts. First finish this procedure, or add the machine, in a run without fog_switch_enclaves.
    - subject: preparation
      holds: "{{ fog_upgrade_stage != 'switch' or fog_is_prepared }}"
      problem: >-
        Wallets do not know this package's enclaves yet. Run the playbook without fog_switch_enclaves first, and publish the wallets.json
        that it downloads.
    - subject: unfinished switch
      holds: "{{ not (fog_upgrade_stage == 'prepare' and fog_is_switching and fog_is_prepared) }}"
      problem: The switch to this package's enclaves was interrupted. To finish it, add -e fog_switch_enclaves=true.
