- name: Create the configuration directory
  ansible.builtin.file: { path: /etc/mobilecoin, state: directory, mode: "0755" }

- name: Mark the machine as installed by the playbook
  ansible.builtin.file: { path: "{{ fog_state_directory }}", state: directory, mode: "0700" }

- name: Record the unfinished procedure
  ansible.builtin.copy:
    content: "{{ fog_procedure }}"
    dest: "{{ fog_state_directory }}/unfinished"
    mode: "0600"
  when: inventory_hostname == fog_database_machine and fog_procedure != "update"

# Without the other machine, the load balancer, the alerts and the database's access rules list only this one.
- name: Save the scripts' settings
  ansible.builtin.copy:
    content: |
      export DOMAIN={{ fog_domain }} ADDRESS={{ fog_private_address }} OTHER={{ fog_other_address | quote }}
      export FIRST={{ hostvars[fog_machines | first].fog_private_address }} SECOND={{ hostvars[fog_machines | last].fog_private_address }}
      export ALERT_WEBHOOK={{ fog_alert_webhook | quote }}
      export HEARTBEAT_WEBHOOK={{ fog_heartbeat_webhook | default("", true) | quote }}
    dest: "{{ fog_settings_file }}"
    mode: "0600"
  no_log: true
  diff: false

- name: Link the backup storage to the path that the scripts use
  ansible.builtin.file: { src: "{{ fog_backup_storage }}", dest: /mnt/fog-backup, state: link }
  when: fog_backup_storage | regex_replace("/+$", "") != "/mnt/fog-backup"

- name: Finish an interrupted package installation
  ansible.builtin.command: dpkg --configure --pending
  changed_when: true
  when: fog_machine.has_unfinished_packages

- name: Install Debian's packages
  ansible.builtin.import_tasks: install-packages.yaml
  vars:
    fog_packages: "{{ ['ca-certificates', 'curl', 'openssl', 'gettext-base', 'haproxy'] + ([] if fog_tls_certificate is defined else ['certbot']) }}"

- name: Install Node.js 26 from NodeSource
  when: fog_install_node | default(true) | bool
  block:
    - name: Download NodeSource's key
      ansible.builtin.get_url:
        url: https://deb.nodesource.com/gpgkey/nodesource-repo.gpg.key
        dest: /usr/share/keyrings/nodesource.asc
        mode: "0644"
    - name: Add NodeSource's repository
      ansible.builtin.copy:
        content: |
          deb [signed-by=/usr/share/keyrings/nodesource.asc] https://deb.nodesource.com/node_26.x nodistro main
        dest: /etc/apt/sources.list.d/nodesource.list
        mode: "0644"
    - name: Install Node.js
      ansible.builtin.apt: { name: nodejs>=26, update_cache: true }
      when: not fog_machine.has_node

- name: Install the release
  ansible.builtin.import_tasks: install-release.yaml

- name: Install Gramine and Intel's quoting service
  ansible.builtin.command:
    cmd: "{{ fog_if_changed }} sgx {{ script | quote }}"
  vars:
    script: sh deploy/fog/install-sgx.sh {{ fog_pccs_url | quote }}
  register: fog_step
  changed_when: fog_step.stdout != "unchanged"
  when: fog_uses_sgx
