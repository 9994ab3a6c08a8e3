coffer_package_copy: "/var/cache/coffer/coffer{{ (coffer_package | splitext)[1] }}"

# The service gets this as a variable, so a later run can tell whether it still has to be restarted.
coffer_checksum: "{{ [coffer_settings, coffer_environment, coffer_declared_state] | to_json(sort_keys=true) | hash('sha256') }}"
