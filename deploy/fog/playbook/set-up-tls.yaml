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
