# Both machines get PostgreSQL, so that either can continue alone without a package mirror.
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
    fog_packages: [postgresql-15, pgbackrest, cron, procps]

- name: Install the guard against a second primary
  ansible.builtin.command: "{{ fog_if_changed }} primary 'sh deploy/fog/install-primary.sh' {{ fog_settings_file }} {{ fog_package_copy }}"
  register: fog_step
  changed_when: fog_step.stdout != "unchanged"
