# Each machine connects, because each host must reach every server.
- name: Check the external database's TLS and replication
  fog_inspect_database:
    url: "{{ fog_complete_database_url }}"
    ca: "{{ lookup('ansible.builtin.file', fog_database_ca) if fog_database_ca is defined else '' }}"
    is_durable: "{{ fog_provider_guarantees_commits | default(false) }}"
  register: fog_database
  when: fog_has_external_database

- name: Warn about the database's unavailable servers
  ansible.builtin.debug:
    msg: "Warning: {{ fog_database.outages | join(' ') }} Fog can fail over only to a server that this machine reaches."
  when: fog_has_external_database and fog_database.outages | length > 0
