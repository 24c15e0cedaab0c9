- name: Look for the root key and the signing key
  ansible.builtin.stat: { path: "{{ item }}", follow: true, checksum_algorithm: sha256 }
  loop:
    - "{{ fog_host_directory }}/certificates/root.pem"
    - "{{ fog_host_directory }}/token"
    - "{{ fog_signing_key }}"
    - "{{ fog_root_key }}"
  register: fog_key_search

# A recovery without any host's backup needs the root certificate and the token too, so they accompany the root key.
- name: Record the checksums of the files to copy
  vars:
    found: "{{ fog_key_search.results | map(attribute='stat') | selectattr('exists') | list | items2dict('path', 'checksum') }}"
  ansible.builtin.set_fact:
    fog_key_files: "{{ found if fog_root_key in found else found | dict2items | selectattr('key', 'eq', fog_signing_key) | list | items2dict }}"
