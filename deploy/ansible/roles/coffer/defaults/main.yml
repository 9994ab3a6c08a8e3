# The .deb or .rpm on the control machine. If it is empty, the hosts must have the package already.
coffer_package: ""

# All hosts of the cluster. The first one founds it.
coffer_hosts: "{{ groups['coffer'] }}"

# The host on which the role runs 'coffer admin'. It needs the root account's key pair, which the founder has.
coffer_admin_host: "{{ coffer_hosts[0] }}"

# The answers for 'coffer setup' and 'coffer join'; see docs/reference/setup.md. They apply only to a host's first run.
coffer_answers: {}

# The root account's key pair for a new cluster. If they are empty, 'coffer setup' generates one.
coffer_root_access_key: ""
coffer_root_secret_key: ""

# Settings by their dotted names, such as s3.max-requests; see docs/reference/configuration.md.
coffer_settings: {}

# Further variables of the service, such as COFFER_MEMORY.
coffer_environment: {}

# The buckets, users and policies that the servers create at their start; see docs/use/declared-state.md.
coffer_declared_state: {}

# Certificates and their keys on the control machine. They are copied to /etc/coffer/tls, where settings such as tls.certificate can name them.
coffer_tls_files: []

# Whether to start the hardware agent; see docs/operate/hardware.md.
coffer_hardware_agent: false

# How long to wait until the cluster can spare a host, and then until that host is ready again.
coffer_wait_seconds: 1800

# Whether to restart the hosts of a cluster that has too few hosts ever to spare one.
coffer_restart_anyway: false
