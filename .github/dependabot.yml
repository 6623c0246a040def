# Proposes dependency updates each week: one pull request for all minor and patch releases, and one for each major release.
version: 2
updates:
  - package-ecosystem: maven
    directories: [/, /examples, /sim/src/mutation, /tooling/outside/projects/plain]
    schedule:
      interval: weekly
    commit-message:
      prefix: build
    groups:
      minor-and-patch:
        update-types: [minor, patch]
    ignore:
      - dependency-name: "io.matriarch:*"
      # The version that ZooKeeper ships, so that its tools print the same usage.
      - dependency-name: "commons-cli:commons-cli"
      # Must be the version that Micrometer's registry uses.
      - dependency-name: "io.prometheus:*"
      # The starter is compiled against the oldest major version that it supports.
      - dependency-name: "org.springframework.*"
        update-types: ["version-update:semver-major"]
      # The launcher's jar patches ZooKeeper's classes, so a new release line needs a decision.
      - dependency-name: "org.apache.zookeeper:*"
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
    commit-message:
      prefix: build
    groups:
      actions:
        patterns: ["*"]
