- name: Sign the enclaves
  ansible.builtin.command: "{{ fog_if_changed }} signing 'sh deploy/fog/sign-enclaves.sh {{ fog_signed_outputs }}'"
  register: fog_step
  changed_when: fog_step.stdout != "unchanged"
  when: fog_uses_sgx

- name: Copy the development authority
  ansible.builtin.copy:
    src: "{{ fog_development_root }}/"
    dest: /etc/mobilecoin/attestation/
    owner: mobilecoin
    mode: "0600"
    directory_mode: "0700"
  diff: false
  when: not fog_uses_sgx

- name: Create the secret for wallets' tokens
  ansible.builtin.command:
    cmd: "{{ fog_if_changed }} client-secret {{ script | quote }}"
  vars:
    script: openssl rand -hex 32 | install -o mobilecoin -m 600 /dev/stdin /etc/mobilecoin/client-secret
  register: fog_step
  changed_when: fog_step.stdout != "unchanged"
  when: fog_require_tokens

- name: Let Fog read the database's URL
  ansible.builtin.file: { path: /etc/mobilecoin/database.url, owner: mobilecoin, mode: "0600" }

- name: Create the first host
  ansible.builtin.command:
    cmd: >-
      {{ fog_command }} init {{ fog_network_flags }} {{ fog_address_flags }} --database-file /etc/mobilecoin/database.url
      --tls-certificate /etc/mobilecoin/tls/fullchain.pem --tls-key /etc/mobilecoin/tls/privkey.pem
      {% if fog_require_tokens %} --client-secret-file /etc/mobilecoin/client-secret {% endif %}
      {% if fog_uses_sgx %} --pccs-url {{ fog_pccs_url | quote }}
      {% for part in ["ingest", "view", "ledger"] %} --{{ part }}-manifest /etc/mobilecoin/enclaves/fog-{{ part }} {% endfor %}
      {% else %} --development-root /etc/mobilecoin/attestation {% endif %}
    creates: "{{ fog_host_directory }}/fog.toml"

# The host has its own copy, which is the one that an operator changes.
- name: Remove the first copy of the secret
  ansible.builtin.file: { path: /etc/mobilecoin/client-secret, state: absent }
