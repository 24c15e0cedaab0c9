- name: Copy the package and the step runner
  ansible.builtin.copy: { src: "{{ item.src }}", dest: "{{ item.dest }}", mode: "0600" }
  loop_control: { label: "{{ item.dest }}" }
  loop:
    - { src: playbook/run-if-changed.sh, dest: "{{ fog_state_directory }}/" }
    - { src: "{{ fog_package }}", dest: "{{ fog_package_copy }}" }

- name: Install the release, its user and its service
  ansible.builtin.command:
    cmd: "{{ fog_if_changed }} release {{ script | quote }} {{ fog_package_copy }}"
  vars:
    script: |
      tar -xzOf {{ fog_package_copy }} package/deploy/install.sh >{{ fog_state_directory }}/install.sh
      sh {{ fog_state_directory }}/install.sh {{ fog_package_copy }}
      cd "$(npm root --global)/mobilecoin-ts/deploy/systemd"
      install -D -m 644 mobilecoin.sysusers.conf /etc/sysusers.d/mobilecoin.conf
      systemd-sysusers
      install -m 644 mobilecoin-fog.service /etc/systemd/system/
  register: fog_step
  changed_when: fog_step.stdout != "unchanged"
