# The second wait starts once both hosts have finished the first, so neither waits idly for the other's first sync.
- name: Wait until each host has started or needs the rescan
  fog_wait: { goals: [started, failover, rescan] }

- name: Wait until failover would work or Fog needs the rescan
  fog_wait: { goals: [failover, rescan] }

# Without a terminal or --yes, the command declares no key lost and no block missed.
- name: Rescan the blocks that the database has lost
  ansible.builtin.command: "{{ fog_command }} restore"
  register: fog_rescan
  changed_when: true
  failed_when: false
  when: inventory_hostname == "first"

- name: Leave missed blocks to the operator
  ansible.builtin.fail:
    msg: >-
      {{ fog_rescan.stdout }} {{ fog_rescan.stderr }}
      Follow "Resume Fog" in docs/operators/fog-recovery.md from step 3, and then run the playbook again.
  when: inventory_hostname == "first" and fog_rescan.rc != 0
