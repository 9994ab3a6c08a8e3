- name: Check that the play takes one host at a time
  ansible.builtin.assert:
    that: ansible_play_batch | length == 1
    fail_msg: "Set 'serial: 1' on the play, or several hosts would restart at once."
    quiet: true

- name: Check the form of the settings
  ansible.builtin.assert:
    that:
      - coffer_settings.keys() | reject('match', '[a-z][a-z0-9.-]*$') | list == []
      - coffer_settings.values() | select('mapping') | list == []
    fail_msg: "coffer_settings takes dotted names, such as 's3.max-requests: 500', and no sections."
    quiet: true

- name: Install the package
  ansible.builtin.import_tasks: package.yml
  when: coffer_package | length > 0

- name: Write the declared state
  ansible.builtin.copy:
    content: "{{ coffer_declared_state | to_json(sort_keys=true, ensure_ascii=false) }}\n"
    dest: /etc/coffer/state.yaml
    group: coffer
    mode: "0640"
  when: coffer_declared_state | length > 0
  no_log: true

- name: Copy the certificates
  ansible.builtin.copy:
    src: "{{ item }}"
    dest: /etc/coffer/tls/
    group: coffer
    mode: "0640"
    directory_mode: "0750"
  loop: "{{ coffer_tls_files }}"
  diff: false

- name: Start the hardware agent
  ansible.builtin.systemd:
    name: coffer-hardware
    enabled: true
    state: started
  when: coffer_hardware_agent | bool and not ansible_check_mode

- name: Write the settings
  ansible.builtin.template:
    src: node.env.j2
    dest: /etc/coffer/node.env
    mode: "0600"
  diff: false

- name: Look for a finished set-up
  ansible.builtin.stat:
    path: /etc/coffer/ca.pem
  register: coffer_finished

- name: Found or join the cluster
  ansible.builtin.include_tasks: enter.yml
  when: not coffer_finished.stat.exists and not ansible_check_mode

- name: Restart the service if that is due
  ansible.builtin.include_tasks: restart.yml
  when: not ansible_check_mode
