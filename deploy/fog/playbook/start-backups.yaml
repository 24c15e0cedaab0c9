# The inputs on the storage make this step repeat if the storage has been emptied.
- name: Turn on continuous backups and create a full one, which can take minutes
  ansible.builtin.command: >-
    {{ fog_if_changed }} backups 'sh deploy/fog/start-backups.sh' {{ fog_package_copy }} {{ fog_claim_file }}
    /mnt/fog-backup/cluster.env /mnt/fog-backup/pgbackrest.conf /mnt/fog-backup/back-up.sh /mnt/fog-backup/check-archive.sh
    /mnt/fog-backup/repository/archive/fog/archive.info
  register: fog_step
  changed_when: fog_step.stdout != "unchanged"

# An older copy of the storage can have the same inputs. The hourly job reports any other failure of this check.
- name: Check whether the archive has a gap
  ansible.builtin.command: runuser -u postgres -- env --chdir=/ timeout -s KILL 5m sh /mnt/fog-backup/check-archive.sh
  register: fog_archive_check
  changed_when: false
  failed_when: false
  when: fog_step is not changed

- name: Close the gap with a full backup, which can take minutes
  ansible.builtin.shell: runuser -u postgres -- env --chdir=/ sh /mnt/fog-backup/back-up.sh && rm -f ~postgres/fog-backup.*.failed
  changed_when: true
  when: fog_archive_check.rc | default(0) == 10
