# shellcheck shell=bash
# Sourced in the project directory. Installs the tools of the lock file unless that is done, and puts them on the PATH.
tools=src/build/scripts
if ! cmp -s "$tools/package-lock.json" "$tools/node_modules/installed.json"; then
  npm ci --prefix "$tools" --ignore-scripts --no-audit --no-fund --loglevel=error >&2
  cp "$tools/package-lock.json" "$tools/node_modules/installed.json"
fi
PATH=$PWD/$tools/node_modules/.bin:$PATH
