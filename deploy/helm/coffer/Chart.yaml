apiVersion: v2
name: coffer
description: An on-premise object store with the Amazon S3 API
type: application
version: 0.6.0
appVersion: 0.6.0
kubeVersion: ">=1.27.0-0"
