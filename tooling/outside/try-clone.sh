#!/bin/bash
# Installs the libraries from a fresh clone into an empty local repository, as their users do, and builds the projects outside
# with what that left. The parent pom is taken away before: the installed poms must stand alone. Committed files only. Up to 20 minutes on two busy cores.
set -euo pipefail
root=$(cd "$(dirname "$0")/../.." && pwd -P)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# What this machine has of other people's libraries need not be fetched again.
sed "s#@localRepositoryUrl@#file://$HOME/.m2/repository#" "$root/tooling/outside/settings.xml" > "$work/settings.xml"
maven() {
    local status=0
    mvn -B -ntp -s "$work/settings.xml" -Dmaven.repo.local="$work/repository" "$@" > "$work/log" 2>&1 || status=$?
    [ $status = 0 ] || { tail -n 40 "$work/log"; echo "FAILED  mvn $* ended with status $status"; exit 1; }
}

git clone --quiet --depth 1 "file://$root" "$work/clone"
(cd "$work/clone" && maven install -Ppublish -Dmaven.test.skip=true -pl tooling/publish/bom,tooling/publish/testkit,spring-boot -am)

installed=$work/repository/io/matriarch
version=$(ls "$installed/matriarch")
version=${version%%$'\n'*}
for name in wire keys core storage candidate server testkit; do
    file=$installed/matriarch-$name/$version/matriarch-$name-$version
    for part in .jar -sources.jar -javadoc.jar; do [ -s "$file$part" ] || { echo "FAILED  no $(basename "$file$part")"; exit 1; }; done
    ! grep -q '<parent>' "$file.pom" || { echo "FAILED  $(basename "$file.pom") has a parent"; exit 1; }
    # What Maven Central asks for.
    for part in name description url licenses developers scm; do
        grep -q "^  <$part[ >]" "$file.pom" || { echo "FAILED  $(basename "$file.pom") has no $part"; exit 1; }
    done
done
echo "ok      mvn install in a clone: jars, sources, Javadoc, poms without a parent"

rm -r "$installed/matriarch"
for project in tooling/outside/projects/plain examples/plain examples/spring-boot; do
    maven -f "$work/clone/$project" test
    echo "ok      $project: $(grep -h -o 'Tests run: [0-9]*, Failures: 0, Errors: 0' "$work/log" | tail -n 1)"
done
maven -f "$work/clone/examples/outbox" compile
echo "ok      examples/outbox compiles"
