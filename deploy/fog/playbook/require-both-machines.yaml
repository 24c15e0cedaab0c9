# Ansible would continue with the next machine after one has become unreachable.
- name: Check that neither machine has dropped out of the run
  ansible.builtin.assert:
    that: ansible_play_hosts | length == 2
    fail_msg: The other machine has failed or become unreachable, as reported above. Repair that, and repeat this command.
    quiet: true
