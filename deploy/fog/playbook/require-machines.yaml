# Ansible would continue with the next machine after one has become unreachable.
- name: Check that no machine has dropped out of the run
  ansible.builtin.assert:
    that: ansible_play_hosts | sort == fog_machines
    fail_msg: The other machine has failed or become unreachable, as reported above. Repair that, and repeat this command.
    quiet: true
