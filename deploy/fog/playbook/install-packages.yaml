# Installs the missing ones of fog_packages. A run that lacks none does not download the package lists.
- name: Look for missing packages
  ansible.builtin.command: dpkg-query --show --showformat '${db:Status-Status}\n' {{ fog_packages | join(" ") }}
  register: fog_package_states
  changed_when: false
  failed_when: false

- name: Install the missing packages
  ansible.builtin.apt:
    name: "{{ fog_packages }}"
    install_recommends: false
    update_cache: true
    lock_timeout: 300
  when: fog_package_states.stdout_lines | select("eq", "installed") | list | length < fog_packages | length
