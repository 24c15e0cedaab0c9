# A first sync of the main network takes hours.
- name: Wait until Fog has no problem and failover would work (mobilecoin fog status shows the progress)
  ansible.builtin.command: "{{ fog_command }} status --json"
  register: fog_status
  changed_when: false
  until: fog_status.rc == 0 and (fog_status.stdout | from_json).failover.ok
  retries: 8640
  delay: 10
