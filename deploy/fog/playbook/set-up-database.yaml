- name: Create the directory for PostgreSQL's installation settings
  ansible.builtin.file: { path: /etc/postgresql-common/createcluster.d, state: directory, mode: "0755" }

- name: Keep PostgreSQL's package from creating a cluster
  ansible.builtin.copy:
    content: |
      create_main_cluster = false
    dest: /etc/postgresql-common/createcluster.d/fog.conf
    mode: "0644"

- name: Install PostgreSQL and pgBackRest
  ansible.builtin.import_tasks: install-packages.yaml
  vars:
    fog_packages: [postgresql-15, pgbackrest, cron]

# The machine had no database when the creation began, and Fog stores nothing before its URL exists. Any cluster is therefore
# from an interrupted attempt. Every machine has this locale, so any replacement can restore the database.
- name: Create the cluster of a new Fog
  ansible.builtin.command:
    cmd: "{{ fog_if_changed }} cluster {{ script | quote }}"
    creates: /etc/mobilecoin/database.url
  vars:
    script: |
      systemctl stop postgresql@15-main
      rm -rf /var/lib/postgresql/15/main /etc/postgresql/15/main
      pg_createcluster --locale C.UTF-8 15 main
  register: fog_step
  changed_when: fog_step.changed and fog_step.stdout != "unchanged"
  when: fog_procedure == "create" and not fog_machine.has_host_files

- name: Restore the database from its archive
  when: fog_procedure == "rebuild"
  block:
    # A host that read the lost database would not load the rescanned blocks.
    - name: Stop the surviving host
      ansible.builtin.systemd: { name: mobilecoin-fog, state: stopped }
      delegate_to: second
      when: hostvars.second.fog_machine.has_host and not fog_machine.has_database
    - name: Restore the database
      ansible.builtin.command: "{{ fog_if_changed }} restore-database 'sh deploy/fog/restore-database.sh'"
      register: fog_step
      changed_when: fog_step.stdout != "unchanged"

- name: Start PostgreSQL
  ansible.builtin.systemd: { name: postgresql@15-main, state: started }

- name: Create Fog's role and database, and admit both hosts
  ansible.builtin.command: "{{ fog_if_changed }} database 'sh deploy/fog/create-database.sh' {{ fog_settings_file }}"
  register: fog_step
  changed_when: fog_step.stdout != "unchanged"

- name: Turn on continuous backups
  ansible.builtin.command: "{{ fog_if_changed }} backups 'sh deploy/fog/start-backups.sh'"
  register: fog_step
  changed_when: fog_step.stdout != "unchanged"

- name: Update the backup schedule
  ansible.builtin.command: "{{ fog_if_changed }} backup-schedule 'cp deploy/fog/backup.cron /etc/cron.d/fog-backup' {{ fog_package_copy }}"
  register: fog_step
  changed_when: fog_step.stdout != "unchanged"
