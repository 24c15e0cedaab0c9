# A working host restarts later, once the other one can take over. That wait would never end for a host that needs its changes to work.
- name: Check whether the host is running
  ansible.builtin.command: systemctl is-active mobilecoin-fog # noqa: command-instead-of-module
  register: fog_activity
  changed_when: false
  failed_when: false

# The delay lets the host recover from an earlier step, such as a restart of the database. After a restore, a
# host with changes still has the lost database's address, so waiting would only prolong the outage.
- name: Check whether the host works
  fog_wait: { goals: [working], max_seconds: "{{ fog_recovery_seconds }}" }
  register: fog_health
  when: fog_activity.rc == 0 and not fog_restores_database | default(false)

- name: Restart a stopped or broken host with its current files
  ansible.builtin.import_tasks: restart-host.yaml
  when: fog_health is skipped or "working" not in fog_health.reached
