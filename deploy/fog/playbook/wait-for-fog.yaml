# A host's status shows only its own progress, so each host's start is followed on that host.
# Other problems, such as an expiring certificate, must not hold up a run.
- name: Wait until this host has started
  fog_wait: { goals: [started, failover] }
  register: fog_start

- name: Wait until the other host has started
  fog_wait: { goals: [started, failover] }
  delegate_to: "{{ 'second' if inventory_hostname == 'first' else 'first' }}"
  when: not fog_is_alone and "failover" not in fog_start.reached

- name: Wait until failover would work
  fog_wait: { goals: [failover] }
  when: not fog_is_alone and "failover" not in fog_start.reached

- name: Wait until users can sync
  fog_wait: { goals: [sync] }
  when: fog_is_alone
