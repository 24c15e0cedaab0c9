- name: Restart the host if its files have changed
  ansible.builtin.command: >-
    {{ fog_if_changed }} host 'systemctl daemon-reload; systemctl restart mobilecoin-fog' {{ fog_service_inputs }}
  register: fog_step
  changed_when: fog_step.stdout != "unchanged"
