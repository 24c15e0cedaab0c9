# The first run of an upgrade. The hosts keep their release, also after a crash or a reboot.
- name: Copy the new package
  ansible.builtin.copy: { src: "{{ fog_package }}", dest: "{{ fog_state_directory }}/next-package.tgz", mode: "0600" }

- name: Install the release without switching to it
  ansible.builtin.shell: | # noqa: command-instead-of-module
    set -eu
    script=$(tar -xzOf next-package.tgz package/deploy/install.sh)
    sh -c "$script" install.sh --no-switch next-package.tgz
  args: { chdir: "{{ fog_state_directory }}" }
  register: fog_next_installation
  changed_when: "'added ' in fog_next_installation.stdout"

- name: Locate the new release
  ansible.builtin.set_fact:
    fog_next_release: "{{ fog_next_installation.stdout | regex_findall('(?m)^Installed (.*)/bin/mobilecoin[.]mjs$') | last }}"

- name: Get the signed enclaves
  ansible.builtin.import_tasks: share-signed-enclaves.yaml
  when: fog_uses_sgx

- name: Copy the private network's description
  ansible.builtin.copy: { src: "{{ fog_network }}", dest: "{{ fog_network_copy }}", mode: "0644" }
  when: not fog_has_preset

- name: Let wallets trust both releases
  ansible.builtin.command:
    cmd: >-
      runuser -u mobilecoin -- env --chdir={{ fog_host_directory }} {{ fog_next_release }}/bin/mobilecoin.mjs fog prepare-upgrade
      {% if not fog_has_preset %} --network {{ fog_network_copy }} {% endif %}
      {% for part in (["ingest", "view", "ledger"] if fog_uses_sgx else []) %}
      --{{ part }}-manifest {{ fog_enclaves_directory }}/{{ fog_next_set }}/fog-{{ part }} {% endfor %}
  changed_when: not fog_is_prepared

- name: Download the description for wallets
  ansible.builtin.fetch: { src: "{{ fog_host_directory }}/wallets.json", dest: "{{ inventory_dir }}/wallets.json", flat: true }
  when: inventory_hostname == fog_database_machine

- name: Record that the upgrade is prepared
  ansible.builtin.copy:
    src: "{{ fog_next_release }}/lib/cli/commands/enclave/enclaves.lock.json"
    remote_src: true
    dest: "{{ fog_state_directory }}/prepared-enclaves.json"
    mode: "0600"
  diff: false

- name: Explain the next step
  ansible.builtin.debug:
    msg: >-
      The package has new enclaves, so Fog still runs the current release. Publish {{ inventory_dir }}/wallets.json, which trusts both.
      Once your users' wallets have it, repeat this command with -e fog_switch_enclaves=true. That cannot be undone.
  run_once: true
