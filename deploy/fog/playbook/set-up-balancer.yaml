- name: Trust the private CA
  when: fog_tls_ca is defined
  block:
    - name: Copy the CA's certificate
      ansible.builtin.copy: { src: "{{ fog_tls_ca }}", dest: "{{ fog_ca_file }}", mode: "0644" }
    - name: Add the CA to the system's certificates
      ansible.builtin.command: "{{ fog_if_changed }} ca update-ca-certificates {{ fog_ca_file }}"
      register: fog_step
      changed_when: fog_step.stdout != "unchanged"
    # Node.js does not read the system's certificates.
    - name: Add the CA for commands
      ansible.builtin.lineinfile:
        path: /etc/environment
        line: NODE_EXTRA_CA_CERTS={{ fog_ca_file }}
        create: true
        mode: "0644"
    - name: Create the service's directory for settings
      ansible.builtin.file: { path: /etc/systemd/system/mobilecoin-fog.service.d, state: directory, mode: "0755" }
    - name: Add the CA for the service
      ansible.builtin.copy:
        content: |
          [Service]
          Environment=NODE_EXTRA_CA_CERTS={{ fog_ca_file }}
        dest: /etc/systemd/system/mobilecoin-fog.service.d/ca.conf
        mode: "0644"

- name: Configure HAProxy
  ansible.builtin.command:
    cmd: "{{ fog_if_changed }} haproxy {{ script | quote }} {{ fog_settings_file }} {{ fog_package_copy }} {{ fog_ca_file }}"
  vars:
    script: |
      envsubst <deploy/fog/haproxy.cfg >/etc/haproxy/haproxy.cfg.new
      haproxy -c -f /etc/haproxy/haproxy.cfg.new
      mv /etc/haproxy/haproxy.cfg.new /etc/haproxy/haproxy.cfg
      systemctl reload-or-restart haproxy
  register: fog_step
  changed_when: fog_step.stdout != "unchanged"

- name: Start HAProxy
  ansible.builtin.systemd: { name: haproxy, state: started, enabled: true }
