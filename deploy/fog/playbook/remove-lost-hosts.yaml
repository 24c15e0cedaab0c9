# The table appears when the first host has started.
- name: List the registered hosts
  ansible.builtin.command:
    cmd: runuser -u postgres -- psql --no-psqlrc --no-align --tuples-only --dbname fog --command {{ query | quote }}
    chdir: /
  vars:
    query: SELECT DISTINCT split_part(address, '/', 1) FROM fog_hosts
  register: fog_registry
  changed_when: false
  failed_when: fog_registry.rc != 0 and "does not exist" not in fog_registry.stderr
  when: not fog_has_external_database

# A lost host counts as running for 15 seconds. One that an operator has added keeps running, and stays.
- name: Unregister the hosts that are neither in this run nor running
  ansible.builtin.command: "{{ fog_command }} remove-host {{ item | quote }}"
  loop: >-
    {{ fog_database.hosts | default(fog_registry.stdout_lines) | default([])
       | difference(fog_machines | map("extract", hostvars, "fog_private_address") | map("regex_replace", "$", ":8090") | list) }}
  register: fog_removal
  changed_when: fog_removal.rc == 0
  failed_when: fog_removal.rc != 0 and fog_removal.stderr is not search("is running|no host is registered")
  until: fog_removal.attempts | default(1) > 3 or "is running" not in fog_removal.stderr
  retries: 4
  delay: 5
