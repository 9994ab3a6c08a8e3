# A first host that was reinstalled must not found a second cluster. So every other host has to answer, also those outside --limit.
- name: Look for a cluster on the other hosts
  ansible.builtin.stat:
    path: /etc/coffer/node.yaml
  delegate_to: "{{ item }}"
  loop: "{{ coffer_hosts[1:] if inventory_hostname == coffer_hosts[0] else [] }}"
  register: coffer_others

- name: Choose between founding and joining
  ansible.builtin.set_fact:
    coffer_founds: "{{ inventory_hostname == coffer_hosts[0] and coffer_others.results | selectattr('stat.exists') | list == [] }}"

- name: Check that a member can invite this host
  ansible.builtin.assert:
    that: coffer_founds or coffer_admin_host != inventory_hostname
    fail_msg: "Other hosts have a cluster, so this one must join it. Set coffer_admin_host to a member that has the root account's key pair."
    quiet: true

- name: Write the answers
  ansible.builtin.copy:
    content: "{{ {'hosts': coffer_hosts | length} | combine(coffer_answers) | to_json(sort_keys=true) }}\n"
    dest: /etc/coffer/answers.yaml
    mode: "0644"

- name: Create a join line
  ansible.builtin.command: coffer admin token create --role host --ttl 15min --bare
  delegate_to: "{{ coffer_admin_host }}"
  when: not coffer_founds
  register: coffer_line
  until: coffer_line.rc == 0
  retries: 5
  ignore_errors: true
  changed_when: true
  no_log: true

# Secrets go through standard input, because Ansible puts a task's environment on the command line.
- name: Run coffer setup or coffer join
  ansible.builtin.shell:
    cmd: set -a && eval "$(cat)" && exec coffer {{ 'setup' if coffer_founds else 'join' }} --answers /etc/coffer/answers.yaml --yes
    stdin: |
      {% if coffer_founds %}
      COFFER_ROOT_ACCESS_KEY={{ coffer_root_access_key | quote }}
      COFFER_ROOT_SECRET_KEY={{ coffer_root_secret_key | quote }}
      {% else %}
      COFFER_JOIN_LINE={{ coffer_line.stdout | quote }}
      {% endif %}
  when: coffer_line.rc | default(0) == 0
  register: coffer_entry
  failed_when: false
  changed_when: true
  no_log: true

# Only standard output has secrets.
- name: Report a failure
  ansible.builtin.fail:
    msg: "{{ coffer_entry.stderr | default(coffer_line.stderr) | default('Coffer is not installed') }}"
  when: coffer_entry.rc | default(1) != 0
