#!/usr/bin/env bash
# Starts a local cluster of three nodes and the payment sandbox, or one node of it.
set -u
here=$(cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")" && pwd)

usage() {
  cat << 'HELP'
Usage: bin/start-node.sh [NODE] [--conf DIR] [--dir DIR]
       bin/start-node.sh --status [--conf DIR] [--dir DIR]
       bin/start-node.sh --stop [NODE] [--conf DIR] [--dir DIR]

Starts a local cluster of three nodes and the payment sandbox, and waits until it is ready. Processes
that are already running are left alone.

  NODE         start only this node, 1 to 3, and the sandbox. The cluster is available once two of the
               three nodes run. Nodes 4 and 5 wait until they are added; their start prints the command.
  --status     show which processes run and are ready
  --stop       stop the cluster, or only NODE, with SIGTERM, and after ten seconds with SIGKILL
  --conf DIR   directory with the node-N.conf files (default: conf)
  --dir DIR    base directory for relative paths in those files (default: Usher's own)

Ports: 7101-7105 clients, 7201-7205 Raft, 7301-7305 operations, 7401-7405 Pekko Cluster, 7500 sandbox.
Exit codes: 0 ready, 1 failed and nothing new left running, 2 invalid usage,
4 --status found a process that is stopped or not ready.
HELP
}

usage_error() {
  echo "start-node.sh: $1" >&2
  usage >&2
  exit 2
}

command=start node='' rest=()
while [ $# -gt 0 ]; do
  case $1 in
    -h | --help) usage; exit 0 ;;
    --stop | --status)
      [ "$command" = start ] || [ "--$command" = "$1" ] || usage_error "--stop cannot be combined with --status"
      command=${1#--}
      ;;
    --conf | --dir)
      [ $# -ge 2 ] || usage_error "missing directory after $1"
      rest+=("$1" "$2")
      shift
      ;;
    -*) usage_error "unknown option $1" ;;
    [1-9])
      [ -z "$node" ] || usage_error "only one node can be named"
      node=$1
      ;;
    *) usage_error "unknown node '$1'; expected a number from 1 to 5" ;;
  esac
  shift
done
[ "$command" != status ] || [ -z "$node" ] || usage_error "--status cannot be combined with a node"
exec "$here/usher" nodes "$command" ${node:+"$node"} ${rest[@]+"${rest[@]}"}
