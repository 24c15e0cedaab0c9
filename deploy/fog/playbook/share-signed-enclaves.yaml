# The operator signs on either machine, and both must run the same files. A set's directory appears complete or not at all.
- name: Look for the signed enclaves
  ansible.builtin.stat: { path: "{{ fog_enclaves_directory }}/{{ fog_next_set }}", get_checksum: false }
  register: fog_signed_set

- name: Choose the machine that has them
  ansible.builtin.set_fact:
    fog_signing_machines: >-
      {{ fog_machines | zip(fog_machines | map("extract", hostvars, ["fog_signed_set", "stat", "exists"])) | selectattr(1) | map("first") | list }}

- name: Stop for the operator to sign
  when: fog_signing_machines == [] and inventory_hostname == fog_database_machine
  block:
    - name: Read the number of outputs for which the current enclaves are signed
      ansible.builtin.shell: |
        manifest=$(sed -n "s/^ *ledger_manifest *= *[\"']\([^\"']*\).*/\1/p" fog.toml)
        sed -n 's/.*MC_SIGNED_OUTPUT_CAPACITY[^0-9]*\([0-9]*\).*/\1/p' "${manifest%.manifest*}.manifest.sgx"
      args: { chdir: "{{ fog_host_directory }}" }
      register: fog_current_outputs
      changed_when: false
    - name: Request the signature
      ansible.builtin.fail:
        msg: >-
          The new enclaves must be signed, and Fog still runs the current release. Copy enclave-key.pem from your offline drive to
          {{ fog_signing_key }} on the {{ inventory_hostname }} machine, and run this command there as root:
          sh {{ fog_next_release }}/deploy/fog/sign-enclaves.sh {{ fog_current_outputs.stdout | default(fog_signed_outputs, true) }}
          {{ fog_next_set }} {{ fog_next_release }}/bin/mobilecoin.mjs
          - Then run the playbook again, which copies the enclaves to the other machine, and moves the key back to your drives.

- name: Copy the signed enclaves
  when: not fog_signed_set.stat.exists
  block:
    - name: Pack the enclaves on the other machine
      ansible.builtin.command: # noqa: command-instead-of-module
        cmd: tar --create --file {{ hostvars[fog_signing_machines[0]].fog_signed_set.stat.path | dirname }}.tar {{ fog_next_set }} files
        chdir: "{{ hostvars[fog_signing_machines[0]].fog_signed_set.stat.path | dirname }}"
      delegate_to: "{{ fog_signing_machines[0] }}"
      changed_when: true
    - name: Download the enclaves
      ansible.builtin.fetch:
        src: "{{ hostvars[fog_signing_machines[0]].fog_signed_set.stat.path | dirname }}.tar"
        dest: "{{ inventory_dir }}/enclaves.tar"
        flat: true
      delegate_to: "{{ fog_signing_machines[0] }}"
    - name: Upload the enclaves
      ansible.builtin.copy: { src: "{{ inventory_dir }}/enclaves.tar", dest: "{{ fog_enclaves_directory }}.tar", mode: "0600" }
    # The running enclaves share the measured files, so none is replaced.
    - name: Unpack the enclaves
      ansible.builtin.shell: |
        set -eu
        rm -rf .copy
        mkdir -p .copy files
        tar --extract --file {{ fog_enclaves_directory }}.tar --directory .copy
        sync --file-system .copy
        for files in .copy/files/*; do [ -e "files/${files##*/}" ] || mv "$files" files/; done
        mv .copy/{{ fog_next_set }} .
        rm -r .copy
      args: { chdir: "{{ fog_enclaves_directory }}" }
      changed_when: true
    - name: Remove the downloaded copy
      ansible.builtin.file: { path: "{{ inventory_dir }}/enclaves.tar", state: absent }
      delegate_to: localhost
      vars: { ansible_become: false }

- name: Remove the packed enclaves
  ansible.builtin.file: { path: "{{ fog_enclaves_directory }}.tar", state: absent }

- name: Move the signing key back to the operator's computer
  ansible.builtin.import_tasks: move-keys.yaml
