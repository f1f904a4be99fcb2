#!/bin/bash
# Stands in for kubectl and a StatefulSet named etcd, whose three pods are SimulatedNodes. It runs on the node of the pod etcd-0.
# No controller runs, so a test restarts a deleted pod itself. The state is in /run/node/statefulset:
#   strategy   the type of the update strategy
#   updated    the number of pods that match the template
#   deleted    the objects that were deleted, one per line
set -euo pipefail
state=/run/node/statefulset
[ "$1 $2" = '-n default' ] || { echo "the stand-in has only the namespace default" >&2; exit 1; }
shift 2

case $* in
  'exec etcd-0 -- '*) exec "${@:4}" ;;
  'get pod etcd-'[012]) echo "$3" ;;
  'get pod '*) echo "Error from server (NotFound): pods \"$3\" not found" >&2; exit 1 ;;
  'get statefulset etcd -o jsonpath={.spec.replicas}') echo 3 ;;
  'get statefulset etcd -o jsonpath={.spec.updateStrategy'*) cat $state/strategy ;;
  'get statefulset etcd -o jsonpath={.status.updatedReplicas}') cat $state/updated ;;
  'get statefulset etcd -o jsonpath={range .spec.volumeClaimTemplates[*]}{.metadata.name}'*)
    sed 's/.*{.metadata.name}/data/; s/{end}//' <<<"$5"
    ;;
  'patch statefulset etcd -p '*) grep -oP '"type":"\K\w+' <<<"$5" >$state/strategy ;;
  'edit statefulset etcd') ;;
  'delete pvc '* | 'delete pod '*) echo "$2/$3" >>$state/deleted ;;
  *) echo "the stand-in does not support: kubectl $*" >&2; exit 1 ;;
esac
