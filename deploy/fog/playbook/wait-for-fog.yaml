# A first sync of the main network takes hours. Other problems, such as an expiring certificate, must not hold up a run.
- name: Wait until failover would work (mobilecoin fog status shows the progress)
  ansible.builtin.command: "{{ fog_command }} status --json"
  register: fog_status
  changed_when: false
  # Status 3 means that the command found a problem.
  failed_when: fog_status.rc not in [0, 3]
  until: fog_status.rc not in [0, 3] or (fog_status.stdout | from_json).failover.ok
  retries: 8640
  delay: 10
