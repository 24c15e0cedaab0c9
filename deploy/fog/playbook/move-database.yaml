# No host gets the new URL before the built-in database is retired, so the two never both receive writes.
- name: Copy the built-in database
  when: inventory_hostname == fog_database_machine and fog_copies_database
  block:
    - name: Copy and compare the records, which can take minutes
      ansible.builtin.shell: sh "$(npm root --global)/mobilecoin-ts/deploy/fog/copy-database.sh"
      args: { stdin: "{{ fog_complete_database_url }}" }
      register: fog_copy
      changed_when: true
      failed_when: false
      no_log: true

    - name: Cancel a failed move
      ansible.builtin.file: { path: "{{ fog_state_directory }}/unfinished", state: absent }
      when: fog_copy.rc != 0

    - name: Report a failed move
      ansible.builtin.fail:
        msg: "{{ fog_copy.stderr }} The hosts still use the built-in database. Correct the cause, and repeat this command."
      when: fog_copy.rc != 0

- name: Retire the built-in database, its backups and fog-primary
  ansible.builtin.shell: sh "$(npm root --global)/mobilecoin-ts/deploy/fog/retire-database.sh"
  changed_when: true
