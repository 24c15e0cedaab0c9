# The second run of an upgrade, on one machine at a time. The host itself selects its manifests, and runs the previous ingest server.
- name: Record the unfinished switch
  ansible.builtin.copy: { content: "", dest: "{{ fog_state_directory }}/switching", mode: "0600" }

# A host that does not work serves no one, and a wait for it might never end.
- name: Check whether the host works
  fog_wait: { goals: [working], max_seconds: "{{ fog_recovery_seconds }}" }
  register: fog_health

- name: Wait until the other host can take over
  ansible.builtin.import_tasks: wait-for-fog.yaml
  when: "'working' in fog_health.reached"

- name: Switch the release while the host runs
  ansible.builtin.import_tasks: install-release.yaml

- name: Restart the host
  ansible.builtin.import_tasks: restart-host.yaml

- name: Wait until this host serves wallets again
  fog_wait: { goals: [started, failover] }
