- name: Copy the private network's description
  ansible.builtin.copy: { src: "{{ fog_network }}", dest: "{{ fog_network_copy }}", mode: "0644" }
  when: not fog_has_preset

- name: Look for the host
  ansible.builtin.stat: { path: "{{ fog_host_directory }}/fog.toml", get_checksum: false }
  register: fog_config

- name: Create the host's directory
  ansible.builtin.file: { path: "{{ fog_host_directory }}", state: directory, owner: mobilecoin, group: mobilecoin, mode: "0700" }

- name: Create the Fog
  ansible.builtin.import_tasks: create-fog.yaml
  when: inventory_hostname == fog_database_machine and fog_procedure == "create" and not fog_config.stat.exists

- name: Join the Fog
  ansible.builtin.import_tasks: join-fog.yaml
  when: inventory_hostname != fog_database_machine and not fog_config.stat.exists

# On an existing host, fog init changes only the descriptions of the network, and rejects any other difference.
- name: Apply the network's description
  ansible.builtin.command:
    cmd: "{{ fog_if_changed }} network {{ script | quote }} {{ fog_network_copy }}"
  vars:
    script: test -f {{ fog_host_directory }}/fog.toml; {{ fog_command }} init {{ fog_network_flags }}
  register: fog_step
  changed_when: fog_step.stdout != "unchanged"

# Given the host's own network, fog init only validates. A host with an invalid file would never start.
- name: Check the host's fog.toml
  ansible.builtin.command:
    cmd: "{{ fog_if_changed }} config {{ script | quote }} {{ fog_host_directory }}/fog.toml"
  vars:
    script: >-
      test -f {{ fog_host_directory }}/fog.toml; {{ fog_command }} init --url fog://{{ fog_domain }}
      --network {{ fog_network if fog_has_preset else fog_host_directory ~ "/network.json" }}
  changed_when: false

- name: Move the root key and the signing key to the operator's computer
  ansible.builtin.import_tasks: move-keys.yaml

- name: Apply the changes of a host that does not work
  ansible.builtin.import_tasks: restart-broken-host.yaml

- name: Enable the host
  ansible.builtin.systemd: { name: mobilecoin-fog, state: started, enabled: true }
