- name: Back up the host
  ansible.builtin.command:
    cmd: "{{ fog_if_changed }} host-backup {{ script | quote }} {{ fog_host_backup }} {{ fog_service_inputs }} {{ inputs }}"
  vars:
    script: sh deploy/fog/require-mount.sh /mnt/fog-backup; mobilecoin fog backup-host {{ fog_host_backup }}
    # Each ingress key has its own .enclave file. Its state file also changes at every failover.
    inputs: >-
      /etc/mobilecoin/tls {{ fog_host_directory }}/keys/*.enclave {{ fog_host_directory }}/certificates/*.pem
      {{ fog_host_directory }}/wallets.json {{ fog_host_directory }}/client-secret {{ fog_database_ca_file }}
  register: fog_step
  changed_when: fog_step.stdout != "unchanged"
