- name: Wait until each host is ready or needs the rescan (mobilecoin fog status shows the progress)
  ansible.builtin.command: "{{ fog_command }} status"
  register: fog_status
  changed_when: false
  failed_when: fog_status.rc not in [0, 3]
  until: fog_status.rc not in [0, 3] or fog_status.stdout is search("Failover would work +yes|mobilecoin fog restore")
  retries: 8640
  delay: 10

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
