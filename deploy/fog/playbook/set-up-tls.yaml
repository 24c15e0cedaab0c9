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

- name: Create the directory for the TLS certificate
  ansible.builtin.file: { path: /etc/mobilecoin/tls, state: directory, mode: "0755" }

# Let's Encrypt can be down or at its rate limit. With a valid restored certificate, finish-host.yaml makes the request once Fog runs.
- name: Obtain a certificate from Let's Encrypt, unless the machine has a valid one
  when: fog_tls_certificate is not defined
  block:
    - name: Look for a valid certificate
      ansible.builtin.command: "{{ fog_verify_certificate }}"
      register: fog_verification
      changed_when: false
      failed_when: false
    - name: Request a certificate
      ansible.builtin.command: "{{ fog_request_certificate }}"
      register: fog_step
      changed_when: fog_step.stdout != "unchanged"
      when: fog_verification.rc != 0

- name: Copy the supplied certificate
  ansible.builtin.copy:
    src: "{{ item.value }}"
    dest: /etc/mobilecoin/tls/{{ item.key }}.pem
    owner: mobilecoin
    mode: "0600"
  loop: "{{ {'fullchain': fog_tls_certificate | default(''), 'privkey': fog_tls_key | default('')} | dict2items }}"
  loop_control: { label: "{{ item.key }}" }
  diff: false
  when: fog_tls_certificate is defined

- name: Check that the certificate is valid for the domain
  ansible.builtin.command: "{{ fog_verify_certificate }}"
  changed_when: false
