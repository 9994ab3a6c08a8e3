- name: Make a directory for the package
  ansible.builtin.file:
    path: "{{ coffer_package_copy | dirname }}"
    state: directory
    mode: "0755"

- name: Copy the package
  ansible.builtin.copy:
    src: "{{ coffer_package }}"
    dest: "{{ coffer_package_copy }}"
    mode: "0644"

# The modules apt and dnf may need a network. The package restarts nothing.
- name: Install the package unless the host has this version
  ansible.builtin.shell: |
    set -eu
    file={{ coffer_package_copy | quote }}
    case $file in
      *.deb)
        wanted="installed $(dpkg-deb --field "$file" Version)"
        [ "$(dpkg-query --show --showformat '${db:Status-Status} ${Version}' coffer)" != "$wanted" ] || exit 0
        dpkg --install "$file"
        ;;
      *.rpm)
        wanted=$(rpm --query --package "$file")
        [ "$(rpm --query coffer)" != "$wanted" ] || exit 0
        rpm --upgrade --oldpackage "$file"
        ;;
      *) echo "coffer_package must end in .deb or .rpm" >&2 && exit 1 ;;
    esac
    echo changed
  register: coffer_installation
  changed_when: coffer_installation.stdout_lines[-1:] == ['changed']
