# Installs, configures and upgrades a cluster: ansible-playbook -i inventory.yml site.yml
# See docs/deploy/ansible.md.
- name: Coffer
  hosts: coffer
  become: true
  gather_facts: false
  # One host at a time. The first failure ends the run.
  serial: 1
  roles:
    - coffer
