# The second wait starts once both hosts have finished the first, so neither waits idly for the other's first sync.
- name: Wait until each host has started or needs the rescan
  fog_wait: { goals: [started, failover, rescan] }

- name: Wait until failover would work or Fog needs the rescan
  fog_wait: { goals: [failover, rescan] }
  when: not fog_is_alone

- name: Wait until ingest responds or Fog needs the rescan
  fog_wait: { goals: [ingest, rescan] }
  when: fog_is_alone

# Without a terminal or --yes, the command declares no key lost and no block missed.
- name: Rescan the blocks that the database has lost, whose progress mobilecoin fog status shows
  ansible.builtin.command: "{{ fog_command }} restore"
  register: fog_rescan
  changed_when: true
  failed_when: false
  when: inventory_hostname == fog_database_machine

- name: Start the backups
  ansible.builtin.import_tasks: start-backups.yaml
  when: inventory_hostname == fog_database_machine

- name: Leave missed blocks to the operator
  ansible.builtin.fail:
    msg: >-
      {{ fog_rescan.stdout }} {{ fog_rescan.stderr }}
      Follow "Resume Fog" in docs/operators/fog-recovery.md from step 3, and then repeat this command.
  when: inventory_hostname == fog_database_machine and fog_rescan.rc != 0
