- name: Read the other host's token and database credentials
  ansible.builtin.slurp: { src: "{{ item }}" }
  loop: >-
    {{ [fog_host_directory ~ "/token"] + ([] if fog_has_external_database else ["/etc/mobilecoin/database.url", "/etc/mobilecoin/database.pem"]) }}
  delegate_to: "{{ fog_database_machine }}"
  register: fog_credentials
  no_log: true

- name: Store them on this machine
  ansible.builtin.copy:
    content: "{{ item.content | b64decode }}"
    dest: "{{ item.source }}"
    owner: mobilecoin
    mode: "0600"
  loop: "{{ fog_credentials.results | default([]) }}"
  no_log: true
  diff: false

# Both hosts must run the same signed files. They are not secret.
- name: Copy the signed enclaves
  when: fog_uses_sgx
  block:
    - name: Pack the enclaves on the other machine
      ansible.builtin.shell: tar --create --file {{ fog_state_directory }}/enclaves.tar enclaves* # noqa: command-instead-of-module
      args: { chdir: /etc/mobilecoin }
      delegate_to: "{{ fog_database_machine }}"
      changed_when: true
    - name: Download the enclaves
      ansible.builtin.fetch: { src: "{{ fog_state_directory }}/enclaves.tar", dest: "{{ inventory_dir }}/enclaves.tar", flat: true }
      delegate_to: "{{ fog_database_machine }}"
    - name: Unpack the enclaves
      ansible.builtin.unarchive: { src: "{{ inventory_dir }}/enclaves.tar", dest: /etc/mobilecoin } # noqa: risky-file-permissions
    - name: Remove the downloaded copy
      ansible.builtin.file: { path: "{{ inventory_dir }}/enclaves.tar", state: absent }
      delegate_to: localhost
      vars: { ansible_become: false }

# The new host lacks the old one's sealing key, so backup-host would report that key as lost.
- name: Rename the backup of a lost host that had this address
  ansible.builtin.command:
    cmd: mv --backup=numbered {{ fog_host_backup }} {{ fog_host_backup }}.replaced
    creates: "{{ fog_host_directory }}/fog.toml"
    removes: "{{ fog_host_backup }}"

- name: Create the host
  ansible.builtin.command:
    cmd: >-
      {{ fog_command }} join {{ fog_address_flags }} --database-file /etc/mobilecoin/database.url
      --token-file {{ fog_host_directory }}/token
    creates: "{{ fog_host_directory }}/fog.toml"
  register: fog_join
  # A lost host counts as running for 15 seconds.
  until: fog_join.rc == 0 or "belongs to a running host" not in fog_join.stderr
  retries: 4
  delay: 5
