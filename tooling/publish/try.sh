#!/bin/bash
# Tests bin/release at the checked-out commit, with throwaway keys and local repositories. Builds the release and a snapshot twice each.
# Needs Linux, Git, Maven, GnuPG, Python 3.9 and dpkg-deb. Helm also reads the chart if it is in PATH.
set -euo pipefail
for program in git mvn gpg gpgconf python3 dpkg-deb sha256sum; do
    command -v "$program" > /dev/null || { echo "No $program in PATH. Install it." >&2; exit 2; }
done
TRIAL_DIR=$(mktemp -d)
export TRIAL_DIR
trap 'rm -rf "$TRIAL_DIR"' EXIT
cd "$(dirname "$0")/trial"
python3 -B -u -m unittest --verbose
