# Each machine requests the first block. Only Fog can read an s3 URL, and the archives of a preset need no check for typos.
- name: Check the block archives
  vars:
    description: "{{ {} if fog_has_preset else lookup('ansible.builtin.file', fog_network) | from_json }}"
    has_own_list: "{{ 'archives' in fog_machine.archives | b64decode }}"
    archives: "{{ fog_archives | default([] if has_own_list else description.archives | default([])) }}"
    first_block: /00/00/00/00/00/00/00/0000000000000000.pb
  block:
    - name: Check that the network has archives
      ansible.builtin.assert:
        that: archives | length > 0 or fog_has_preset or has_own_list
        fail_msg: "{{ fog_network }} lists no block archives. Set fog_archives. Nothing was changed."
        quiet: true

    # A blank machine has no CA certificates yet. Nothing from this response is used.
    - name: Request a block from each archive
      ansible.builtin.uri:
        url: "{{ item | regex_replace('/+$', '') }}{{ first_block }}"
        validate_certs: false
        timeout: 20
      loop: "{{ archives | select('match', 'https?://') | list }}"
      register: fog_archive_responses
      check_mode: false
      failed_when: false

    - name: Look for a block in each archive directory
      ansible.builtin.stat:
        path: "{{ item | regex_replace('^file://', '') | urldecode }}{{ first_block }}"
        get_checksum: false
      loop: "{{ archives | select('match', 'file://|/') | list }}"
      register: fog_archive_files

    - name: Record the archives without blocks
      ansible.builtin.set_fact:
        fog_archive_problems: >-
          {%- set problems = [] -%}
          {%- for response in fog_archive_responses.results | default([]) -%}
            {%- if response.status | default(0) != 200 -%}
              {{- problems.append(response.item ~ " (" ~ response.msg ~ ")") or "" -}}
            {%- elif "html" in response.content_type | default("") -%}
              {{- problems.append(response.item ~ " (it returns a web page)") or "" -}}
            {%- endif -%}
          {%- endfor -%}
          {%- for file in fog_archive_files.results | default([]) if not file.stat.exists -%}
            {{- problems.append(file.item ~ " (no such file)") or "" -}}
          {%- endfor -%}
          {{- problems -}}

    # One archive is enough for Fog, so another's outage must not hold up a change or a recovery.
    - name: Check that the archives have blocks
      vars:
        tolerated: "{{ 0 if fog_procedure == 'create' and fog_archives is defined else [archives | length - 1, 0] | max }}"
      ansible.builtin.assert:
        that: fog_archive_problems | length <= tolerated | int
        fail_msg: >-
          This machine cannot read block 0 from {{ fog_archive_problems | join(", ") }}. Correct fog_archives or the network's description,
          or let the machine reach the archive. Nothing was changed.
        quiet: true

    - name: Warn about the archives without blocks
      ansible.builtin.debug:
        msg: "Warning: this machine cannot read block 0 from {{ fog_archive_problems | join(', ') }}. Fog will use the other archives."
      when: fog_archive_problems | length > 0
