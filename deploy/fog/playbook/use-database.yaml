- name: Store a copy of the record on this machine
  ansible.builtin.command: fog-primary apply
  changed_when: false

- name: Point the host at the database
  ansible.builtin.command:
    cmd: sh -s {{ hostvars[fog_database_machine].fog_private_address }}
    stdin: "{{ lookup('ansible.builtin.file', 'use-database.sh') }}"
  register: fog_step
  changed_when: fog_step.stdout != "unchanged"
