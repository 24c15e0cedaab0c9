# The inputs on the storage make this step repeat if the storage has been emptied.
- name: Turn on continuous backups and create a full one, which can take minutes
  ansible.builtin.command: >-
    {{ fog_if_changed }} backups 'sh deploy/fog/start-backups.sh' {{ fog_package_copy }} {{ fog_claim_file }}
    /mnt/fog-backup/cluster.env /mnt/fog-backup/pgbackrest.conf /mnt/fog-backup/back-up.sh
    /mnt/fog-backup/repository/archive/fog/archive.info
  register: fog_step
  changed_when: fog_step.stdout != "unchanged"
