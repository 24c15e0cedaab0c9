- name: Copy the certificate of the database's CA
  ansible.builtin.copy: { src: "{{ fog_database_ca }}", dest: "{{ fog_database_ca_file }}", mode: "0644" }
  when: fog_database_ca is defined

- name: Move the built-in database
  ansible.builtin.import_tasks: move-database.yaml
  when: fog_procedure == "move"

- name: Store the database's URL for a new host
  ansible.builtin.copy:
    content: |
      {{ fog_complete_database_url }}
    dest: /etc/mobilecoin/database.url
    owner: mobilecoin
    mode: "0600"
  no_log: true
  diff: false

- name: Look for an existing host
  ansible.builtin.stat: { path: "{{ fog_host_directory }}/fog.toml", get_checksum: false }
  register: fog_config

- name: Point the host at the database
  ansible.builtin.lineinfile:
    path: "{{ fog_host_directory }}/fog.toml"
    regexp: "^ *database *="
    line: database = "{{ fog_complete_database_url }}"
    insertbefore: BOF
  no_log: true
  diff: false
  when: fog_config.stat.exists

# The old database is gone, so neither host could take over from the other.
- name: Restart the host on the moved database
  ansible.builtin.import_tasks: restart-host.yaml
  when: fog_procedure == "move" and fog_config.stat.exists
