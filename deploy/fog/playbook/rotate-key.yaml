- name: Wait for both hosts
  ansible.builtin.import_tasks: wait-for-fog.yaml

- name: Replace the key of the previous ingest enclave
  ansible.builtin.command: "{{ fog_command }} rotate --if-outdated"
  register: fog_rotation
  changed_when: "'no key was created' not in fog_rotation.stdout"
  when: inventory_hostname == fog_database_machine

- name: Back up the new key on both hosts
  ansible.builtin.import_tasks: back-up-host.yaml

- name: Record that the switch has finished
  ansible.builtin.file: { path: "{{ fog_state_directory }}/switching", state: absent }
