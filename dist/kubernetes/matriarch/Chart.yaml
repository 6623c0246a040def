apiVersion: v2
name: matriarch
description: An ensemble of ZooKeeper-compatible coordination servers
type: application
version: 0.4.0
appVersion: 0.4.0
kubeVersion: ">=1.21.0-0"
