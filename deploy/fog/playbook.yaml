# Takes a Fog live on two Debian 12 machines, keeps them up to date, and recovers from their loss. See docs/operators/fog-go-live.md.
#
#   ansible-playbook -i inventory.yaml playbook.yaml
#
# An ordinary run applies changes, or joins a blank machine. It restarts a working host only while the other can take over, and
# restarts a broken one immediately. Any run can be interrupted and repeated. With --check, it only checks the preconditions.
# These variables select another procedure. Their comments are also the entries of docs/reference/fog-settings.md.
#
# Creates a new Fog on two blank machines. The run stops if a machine or the backup storage shows that a Fog exists.
#   -e fog_create=true
#
# Continues on the named machine, `first` or `second`, while the other is down. If the lost machine had the built-in database,
# the run restores it here. With an external database, run the playbook without this variable once both machines are up.
# The run also removes the lost host from the database, the load balancer and Prometheus. Its last check uses your domain, which
# must lead to this machine.
#   -e fog_continue_on=second
#
# Restores the hosts and the built-in database from the backup storage, on blank machines with the lost ones' private addresses.
# The run also accepts a surviving machine that has no database, which is untested.
#   -e fog_rebuild=true
#
# Confirms that each lost machine is off and cannot restart. A run needs it to restore the built-in database, because two copies
# would diverge and damage their archive.
#   -e fog_old_machines_are_off=true
#
# Moves the built-in database to `fog_database_url`. The run locks the hosts out of the old database, copies it, and compares a
# checksum of every table. If that fails, the hosts continue on the old database. Otherwise, the run removes that database's
# services and backup jobs, and restarts both hosts.
#   -e fog_move_database=true
#
# Switches to a release's new enclaves. First prepare them with an ordinary run, and publish the `wallets.json` that it downloads.
#   -e fog_switch_enclaves=true
- name: Choose the machines
  hosts: all
  gather_facts: false
  any_errors_fatal: true
  vars_files: [playbook/vars.yaml]
  tasks:
    - name: Check that the run has its machines
      ansible.builtin.assert:
        that: groups.all | sort == ["first", "second"] and fog_machines | difference(ansible_play_hosts_all) == []
        fail_msg: >-
          The run must include exactly two hosts, which are named first and second. If you set fog_continue_on, it must be one of
          these names. See deploy/fog/inventory.example.yaml.
        quiet: true
    - name: Leave out a lost machine
      ansible.builtin.group_by: { key: fog_hosts }
      changed_when: false
      when: inventory_hostname in fog_machines

- name: Check the inventory and the machines
  hosts: fog_hosts
  gather_facts: false
  any_errors_fatal: true
  vars_files: [playbook/vars.yaml]
  tasks:
    - name: Check the preconditions
      ansible.builtin.import_tasks: playbook/check-preconditions.yaml
    - name: Check an external database
      ansible.builtin.import_tasks: playbook/check-database.yaml
    - name: Choose the procedure
      ansible.builtin.import_tasks: playbook/choose-procedure.yaml
    - name: Check the destinations for the keys
      ansible.builtin.import_tasks: playbook/check-key-destinations.yaml
    - name: Check the block archives
      ansible.builtin.import_tasks: playbook/check-archives.yaml
    - name: Put the database's machine first
      ansible.builtin.group_by: { key: fog_database_hosts }
      changed_when: false
      when: inventory_hostname == fog_database_machine

- name: Prepare an upgrade to new enclaves
  hosts: fog_hosts
  gather_facts: false
  any_errors_fatal: true
  vars_files: [playbook/vars.yaml]
  environment: "{{ fog_environment }}"
  tasks:
    - name: Require every machine
      ansible.builtin.import_tasks: playbook/require-machines.yaml
    - name: Skip this play in any other run
      ansible.builtin.meta: end_play
      when: ansible_check_mode or fog_upgrade_stage != "prepare"
    - name: Install the release, and let wallets trust it
      ansible.builtin.import_tasks: playbook/prepare-upgrade.yaml

- name: Switch one machine at a time to the new enclaves
  hosts: fog_database_hosts:fog_hosts
  serial: 1
  gather_facts: false
  any_errors_fatal: true
  vars_files: [playbook/vars.yaml]
  environment: "{{ fog_environment }}"
  tasks:
    - name: Require every machine
      ansible.builtin.import_tasks: playbook/require-machines.yaml
    - name: Skip this play in any other run
      ansible.builtin.meta: end_play
      when: ansible_check_mode or fog_upgrade_stage != "switch"
    - name: Switch the release
      ansible.builtin.import_tasks: playbook/switch-release.yaml

- name: Install the software
  hosts: fog_hosts
  gather_facts: false
  any_errors_fatal: true
  vars_files: [playbook/vars.yaml]
  environment: "{{ fog_environment }}"
  tasks:
    - name: Require every machine
      ansible.builtin.import_tasks: playbook/require-machines.yaml
    - name: Stop after the checks or the preparation of an upgrade
      ansible.builtin.meta: end_play
      when: fog_skips_setup
    - name: Install the release
      ansible.builtin.import_tasks: playbook/install-software.yaml
    - name: Prepare the machine to run the database
      ansible.builtin.import_tasks: playbook/set-up-primary.yaml
      when: not fog_has_external_database
    # The domain can lead to either machine, so both must forward Let's Encrypt's challenges before one requests a certificate.
    - name: Set up the load balancer
      ansible.builtin.import_tasks: playbook/set-up-balancer.yaml

- name: Set up one machine at a time
  hosts: fog_database_hosts:fog_hosts
  serial: 1
  gather_facts: false
  any_errors_fatal: true
  vars_files: [playbook/vars.yaml]
  environment: "{{ fog_environment }}"
  tasks:
    - name: Require every machine
      ansible.builtin.import_tasks: playbook/require-machines.yaml
    - name: Stop after the checks or the preparation of an upgrade
      ansible.builtin.meta: end_play
      when: fog_skips_setup
    - name: Restore the host's directory and files
      ansible.builtin.command:
        argv: [mobilecoin, fog, restore-host, "{{ fog_host_backup }}"]
        creates: "{{ fog_host_directory }}/fog.toml"
      when: fog_procedure == "rebuild" and fog_machine.has_backup
    - name: Set up the database
      ansible.builtin.import_tasks: playbook/set-up-database.yaml
      when: inventory_hostname == fog_database_machine and not fog_has_external_database
    - name: Use the built-in database
      ansible.builtin.import_tasks: playbook/use-database.yaml
      when: not fog_has_external_database
    - name: Use the external database
      ansible.builtin.import_tasks: playbook/use-external-database.yaml
      when: fog_has_external_database
    - name: Set up TLS
      ansible.builtin.import_tasks: playbook/set-up-tls.yaml
    - name: Start the host
      ansible.builtin.import_tasks: playbook/start-host.yaml

- name: Resume Fog after a loss
  hosts: fog_hosts
  gather_facts: false
  any_errors_fatal: true
  vars_files: [playbook/vars.yaml]
  environment: "{{ fog_environment }}"
  tasks:
    - name: Require every machine
      ansible.builtin.import_tasks: playbook/require-machines.yaml
    - name: Rescan the lost blocks
      ansible.builtin.import_tasks: playbook/resume-fog.yaml
      when: fog_restores_database and not fog_skips_setup
    - name: Remove the lost hosts
      ansible.builtin.import_tasks: playbook/remove-lost-hosts.yaml
      when: inventory_hostname == fog_database_machine and not fog_skips_setup

- name: Rotate the key once both hosts have switched
  hosts: fog_hosts
  gather_facts: false
  any_errors_fatal: true
  vars_files: [playbook/vars.yaml]
  environment: "{{ fog_environment }}"
  tasks:
    - name: Require every machine
      ansible.builtin.import_tasks: playbook/require-machines.yaml
    - name: Skip this play in any other run
      ansible.builtin.meta: end_play
      when: ansible_check_mode or fog_upgrade_stage != "switch"
    - name: Rotate the ingress key
      ansible.builtin.import_tasks: playbook/rotate-key.yaml

- name: Finish one machine at a time
  hosts: fog_database_hosts:fog_hosts
  serial: 1
  gather_facts: false
  any_errors_fatal: true
  vars_files: [playbook/vars.yaml]
  environment: "{{ fog_environment }}"
  tasks:
    - name: Require every machine
      ansible.builtin.import_tasks: playbook/require-machines.yaml
    - name: Stop after the checks or the preparation of an upgrade
      ansible.builtin.meta: end_play
      when: fog_skips_setup
    - name: Apply changes, back up the host and turn on its alerts
      ansible.builtin.import_tasks: playbook/finish-host.yaml

- name: Check the result
  hosts: fog_hosts
  gather_facts: false
  vars_files: [playbook/vars.yaml]
  environment: "{{ fog_environment }}"
  tasks:
    - name: Require every machine
      ansible.builtin.import_tasks: playbook/require-machines.yaml
    - name: Check that Fog has no problem
      ansible.builtin.command: "{{ fog_command }} status"
      register: fog_status
      changed_when: false
      until: fog_status.rc == 0
      retries: 6
      delay: 10
      when: not fog_skips_setup
    - name: Check that Certbot will renew the TLS certificate
      ansible.builtin.fail:
        msg: >-
          Fog is running with its earlier TLS certificate, but nothing will renew it. Run the playbook again before it expires.
          {{ fog_certificate_request.stderr }}
      when: fog_certificate_request.rc | default(0) != 0
