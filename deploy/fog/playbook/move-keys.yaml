# A key is deleted only by a run that has just verified both copies, so an interruption at any point loses nothing.
- name: Find the keys
  ansible.builtin.import_tasks: find-keys.yaml

- name: Move the keys
  when: fog_key_files | length > 0 and fog_key_destinations | default(none) is not none
  block:
    - name: Read the keys
      ansible.builtin.slurp: { src: "{{ item }}" }
      loop: "{{ fog_key_files | list }}"
      register: fog_key_contents
      no_log: true

    - name: Copy the keys to both destinations, and verify the copies
      fog_copy_keys:
        destinations: "{{ fog_key_destinations }}"
        checksums: "{{ fog_key_files }}"
        contents: "{{ fog_key_contents.results | items2dict('item', 'content') }}"

    # The name goes first, so that an interruption cannot leave a half-overwritten key. Data with another name is not overwritten.
    - name: Delete the keys from the machine
      ansible.builtin.shell: |
        set -eu
        exec 3<>{{ item | quote }}
        rm {{ item | quote }}
        sync {{ item | dirname | quote }}
        [ "$(stat --dereference --format %h /dev/fd/3)" != 0 ] || shred /dev/fd/3
      loop: "{{ [fog_signing_key, fog_root_key] | select('in', fog_key_files) | list }}"
      changed_when: true
