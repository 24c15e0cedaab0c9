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
  when: fog_restores_database
  block:
    # A host that read the lost database would not load the rescanned blocks, so it must restart before it reads the restored one.
    # While it has the lost machine's address, it cannot, and keeps serving balances and its last report. The new address restarts it.
    - name: Check whether the surviving host uses the lost machine
      ansible.builtin.command:
        argv: [grep, -qE, "^database *=.*@{{ fog_other_address | regex_escape }}:[0-9]+/", "{{ fog_host_directory }}/fog.toml"]
      register: fog_lost_address
      changed_when: false
      failed_when: false
    - name: Stop a surviving host that could reach the restored database
      ansible.builtin.systemd: { name: mobilecoin-fog, state: stopped }
      delegate_to: "{{ item }}"
      loop: "{{ fog_machines }}"
      when: hostvars[item].fog_machine.has_host and not fog_machine.has_database and not (fog_is_alone and fog_lost_address.rc == 0)
    - name: Restore the database, which can take minutes and logs to /var/log/postgresql
      ansible.builtin.command: >-
        {{ fog_if_changed }} restore-database 'sh deploy/fog/restore-database.sh --other-is-off' /var/lib/postgresql/15/main/PG_VERSION
      register: fog_step
      changed_when: fog_step.stdout != "unchanged"

# A creation has checked that no other database exists.
- name: Record on the backup storage where the database runs
  ansible.builtin.command: fog-primary claim {{ "--other-is-off" if fog_procedure != "update" or fog_has_confirmation else "" }}
  register: fog_step
  changed_when: fog_step.stdout != "unchanged"

- name: Start PostgreSQL
  ansible.builtin.systemd: { name: postgresql@15-main, state: started }

# A new or moved database does not listen on this machine's address until it restarts.
- name: Create Fog's role and database, and admit the hosts
  ansible.builtin.command:
    cmd: "{{ fog_if_changed }} database {{ script | quote }} {{ fog_settings_file }} {{ fog_claim_file }}"
  vars:
    script: |
      sh deploy/fog/create-database.sh
      systemctl daemon-reload
      pg_isready --quiet --host "$ADDRESS" || systemctl restart postgresql@15-main
  register: fog_step
  changed_when: fog_step.stdout != "unchanged"

# A restored database already archives its WAL, so its full backup waits until Fog has resumed.
- name: Start the backups
  ansible.builtin.import_tasks: start-backups.yaml
  when: not fog_restores_database
