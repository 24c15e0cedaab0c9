- name: Wait for both hosts
  ansible.builtin.import_tasks: wait-for-fog.yaml

- name: Apply this host's changes
  ansible.builtin.import_tasks: restart-host.yaml

- name: Wait until this host serves wallets again
  ansible.builtin.import_tasks: wait-for-fog.yaml

# A failure is reported at the end of the run, so that both hosts still get their backups and alerts.
- name: Replace a restored certificate with one that Certbot renews
  ansible.builtin.command: "{{ fog_request_certificate }}"
  register: fog_certificate_request
  changed_when: fog_certificate_request.rc == 0 and fog_certificate_request.stdout != "unchanged"
  failed_when: false
  when: fog_tls_certificate is not defined

- name: Back up the host
  ansible.builtin.import_tasks: back-up-host.yaml

- name: Install Prometheus and Alertmanager
  ansible.builtin.import_tasks: install-packages.yaml
  vars:
    fog_packages: [prometheus, prometheus-alertmanager]

- name: Configure the alerts
  ansible.builtin.command:
    cmd: "{{ fog_if_changed }} alerts {{ script | quote }} {{ fog_settings_file }} {{ fog_package_copy }}"
  vars:
    script: sh deploy/fog/configure-alerts.sh; systemctl restart prometheus prometheus-alertmanager
  register: fog_step
  changed_when: fog_step.stdout != "unchanged"

- name: Start Prometheus and Alertmanager
  ansible.builtin.systemd: { name: "{{ item }}", state: started, enabled: true }
  loop: [prometheus, prometheus-alertmanager]

- name: Download the description for wallets
  ansible.builtin.fetch: { src: "{{ fog_host_directory }}/wallets.json", dest: "{{ inventory_dir }}/wallets.json", flat: true }
  when: inventory_hostname == fog_database_machine

- name: Record that the procedure has finished
  ansible.builtin.file: { path: "{{ fog_state_directory }}/unfinished", state: absent }
  delegate_to: "{{ item }}"
  loop: "{{ fog_machines }}"
  when: inventory_hostname == ansible_play_hosts_all | last
