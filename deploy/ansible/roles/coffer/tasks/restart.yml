- name: Start the service
  ansible.builtin.systemd:
    name: coffer-node
    enabled: true
    state: started

# A handler would forget the restart if the run ended before it.
- name: Compare the running process with the program and the settings
  ansible.builtin.shell: |
    pid=$(systemctl show --value --property MainPID coffer-node)
    case $(readlink "/proc/$pid/exe") in
      "$(readlink -f /opt/coffer/snapshots/current)"/*) ;;
      *) echo program ;;
    esac
    grep -qzx SETTINGS_CHECKSUM={{ coffer_checksum }} "/proc/$pid/environ" || echo settings
  register: coffer_stale
  changed_when: false

- name: Restart the host when the cluster can spare it
  when: coffer_stale.stdout | length > 0
  block:
    # The admin host may still have the former program, which does not know the oldest store that this one serves.
    - name: Stop if the store is too old for a rolling upgrade
      ansible.builtin.command: coffer admin upgrade check
      register: coffer_check
      changed_when: false
      failed_when: "'older-store.md' in coffer_check.stderr"
      when: "'program' in coffer_stale.stdout_lines"

    - name: Read the host's location
      ansible.builtin.slurp:
        src: /etc/coffer/node.yaml
      register: coffer_configuration
      no_log: true

    - name: Wait until the cluster can spare the host
      ansible.builtin.command:
        argv:
          - coffer
          - admin
          - upgrade
          - next
          - "{{ (coffer_configuration.content | b64decode | from_yaml).node.location }}"
          - "--wait={{ coffer_wait_seconds }}s"
      delegate_to: "{{ coffer_admin_host }}"
      register: coffer_turn
      changed_when: false
      failed_when: coffer_turn.rc not in [0, 4]

    - name: Stop if the cluster can never spare the host
      ansible.builtin.fail:
        msg: "{{ coffer_turn.stdout_lines[2:] + ['Set coffer_restart_anyway to accept this.'] }}"
      when: coffer_turn.rc == 4 and not coffer_restart_anyway | bool

    - name: Restart the service
      ansible.builtin.systemd:
        name: coffer-node
        state: restarted

# A new cluster has no volumes until further hosts have joined, and a host that was only started may need those that come after it.
# A gateway that cannot apply the declared state counts as up, so a repeated run must not pass it and restart the next one.
- name: Wait until the host is ready
  ansible.builtin.command: systemctl show --value --property StatusText coffer-node
  register: coffer_status
  changed_when: false
  until: >-
    coffer_status.stdout is match('ready|.*no volumes')
    or (coffer_stale.stdout | length == 0 and coffer_status.stdout is match('waiting for other hosts: (?!the declared state)'))
  delay: 2
  retries: "{{ coffer_wait_seconds | int // 2 }}"
