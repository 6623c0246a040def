#!/bin/sh
# Runs the linter and the type checker of one language on its example: lint.sh python|go|node
# For Python, it also checks the release command and the Helm chart's tests.
# Installs the checkers into target/lint. Exits with 77 if the language is missing or a checker cannot be installed.
set -eu

examples=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)
tools=$examples/../target/lint
skip() {
    echo "lint.sh: $1" >&2
    exit 77
}

case ${1:-} in
    python)
        if [ ! -x "$tools/python/bin/mypy" ]; then
            micromamba create -q -y -p "$tools/python" --override-channels -c conda-forge ruff=0.16.9 mypy=2.3.0 ||
                skip "cannot install ruff and mypy from conda-forge; install micromamba"
        fi
        "$tools/python/bin/ruff" check --no-cache --select E,F,W,I,B "$examples/python"
        for directory in dist/kubernetes/src/trial tooling/publish/release tooling/publish/trial; do
            (cd "$examples/../$directory" && "$tools/python/bin/ruff" check --no-cache --select E,F,W,I,B --line-length 140)
        done
        "$tools/python/bin/mypy" --strict --cache-dir "$tools/mypy" "$examples/python" "$examples/../tooling/publish/release"
        ;;
    go)
        command -v go > /dev/null || skip "install Go 1.19 or later"
        cd "$examples/go"
        go vet .
        ! "$(go env GOROOT)/bin/gofmt" -d . | grep .
        ;;
    node)
        bin=$tools/node/node_modules/.bin
        mkdir -p "$tools/node"
        npm install --silent --ignore-scripts --prefer-offline --prefix "$tools/node" \
            eslint@10.17.0 @eslint/js@10.0.1 globals@17.16.0 typescript@7.1.2 @types/node@26.6.13 ||
            skip "cannot install ESLint and TypeScript; install Node.js 26 with npm"
        echo 'module.exports = [require("@eslint/js").configs.recommended, {languageOptions: {globals: require("globals").node}}];' \
            > "$tools/node/eslint.config.cjs"
        cd "$examples/node"
        "$bin/eslint" --config "$tools/node/eslint.config.cjs" .
        "$bin/tsc" --noEmit --allowJs --checkJs --strict --target esnext --module nodenext --skipLibCheck \
            --typeRoots "$tools/node/node_modules/@types" --types node ./*.js
        ;;
    *)
        echo "usage: lint.sh python|go|node" >&2
        exit 2
        ;;
esac
