- name: Find the keys
  ansible.builtin.import_tasks: find-keys.yaml

- name: Check that the keys can be copied
  vars:
    will_create_keys: "{{ fog_procedure == 'create' and inventory_hostname == 'first' and not fog_machine.has_host }}"
  fog_copy_keys:
    destinations: "{{ fog_key_destinations | default(none) }}"
    checksums: "{{ fog_key_files }}"
    planned: "{{ fog_key_search.results | map(attribute='item') | list if will_create_keys else [] }}"
  when: will_create_keys or (fog_key_files | length > 0 and (fog_procedure == "create" or fog_key_destinations | default(none) is not none))

- name: Warn about keys that stay on the machine
  ansible.builtin.debug:
    msg: >-
      Warning: this machine has the root key or the signing key, and no backup has them. Set fog_key_destinations, and run the playbook again.
      See "Secure the keys" in docs/operators/fog-go-live.md.
  when: fog_key_files | length > 0 and fog_key_destinations | default(none) is none
