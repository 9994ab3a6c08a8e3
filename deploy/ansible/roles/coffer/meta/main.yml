galaxy_info:
  role_name: coffer
  namespace: coffer
  author: The Coffer maintainers
  description: Installs, configures and upgrades a cluster of Coffer, an on-premise object store with the Amazon S3 API.
  license: Apache-2.0
  min_ansible_version: "2.14"
  galaxy_tags: [storage, s3]
dependencies: []
