#!/bin/sh
# The commands of faults. HOST is POD.SERVICE, and FILE has a resource of a chaos tool.
#   kube-fault delete|kill|gone|ready HOST
#   kube-fault apply|remove FILE HOST
set -eu
verb=$1
for host; do :; done
pod=${host%%.*}
service=${host#*.}
fail() { echo "$*" >&2; exit 1; }

# look RESOURCE TEMPLATE: prints nothing if there is no such resource, and fails if the API server does not say
look() { kubectl get "$1" --ignore-not-found --output "jsonpath=$2"; }
ready='{.status.conditions[?(@.type=="Ready")].status}{.metadata.deletionTimestamp}'
marks=${TMPDIR:-/tmp}
deleted=$marks/deleted-$pod

has_gone() {
  now=$(look "pod/$pod" '{.metadata.uid}') && [ "$now" != "$(cat "$deleted")" ]
}

# A member that has not come back from one fault counts towards the blast radius of the next.
require_recovery() {
  for file in "$marks"/crashed-*; do
    [ ! -e "$file" ] || [ "$(look "pod/${file##*/crashed-}" "$ready")" = True ] ||
      fail "the pod ${file##*/crashed-} has not recovered from an earlier fault, so $pod was not hit"
  done
}

case $verb in
  delete | kill)
    require_recovery
    seen=$(look "pod/$pod" "{.metadata.uid} {.metadata.ownerReferences[?(@.controller==true)].kind} {.spec.subdomain} $ready")
    uid=${seen%% *}
    case ${seen#* } in
      '') fail "there is no pod $pod" ;;
      "StatefulSet ${service%%.*} True") ;;
      "StatefulSet ${service%%.*} "*) fail "the pod $pod is not ready, so it was not deleted" ;;
      *) fail "the pod $pod is not that of a StatefulSet at $host, so it was not deleted" ;;
    esac
    # With a grace period of 0, the next pod could start while this one still runs.
    if [ "$verb" = kill ]; then grace=1; else grace=-1; fi
    kubectl delete "pod/$pod" --grace-period=$grace --wait=false >/dev/null
    echo "$uid" >"$deleted"
    until has_gone; do sleep 1; done
    ;;
  gone)
    [ -e "$deleted" ] || fail "the pod $pod was not deleted"
    has_gone || fail "the pod $pod is still there"
    echo "the pod $pod with the UID $(cat "$deleted") is gone"
    ;;
  ready)
    [ -e "$deleted" ] || exit 0
    echo "waiting for a new pod $pod"
    until has_gone; do sleep 1; done
    while sleep 1; do
      case $(look "pod/$pod" "$ready/{.status.containerStatuses[*].restartCount}") in
        True/*) echo "it is ready"; break ;;
        # The fault is over, and it is for the checks to say whether the store recovers.
        */*[1-9]*) echo "it has started, and crashed"; touch "$marks/crashed-$pod"; break ;;
      esac
    done
    rm "$deleted"
    ;;
  apply | remove)
    manifest=/experiment/$pod.$2.json
    state=$marks/applied-$pod.$2
    present() { kubectl get --filename "$manifest" --ignore-not-found --output 'jsonpath=present{.metadata.deletionTimestamp}'; }
    if [ "$verb" = apply ]; then
      require_recovery
      seen=$(present)
      [ -z "$seen" ] || fail "the resource of $2 exists already, so it was not applied"
      echo applying >"$state"
      # Only a server-side apply lets a role limit by name what is created.
      sed "s/TIMER_UID/$(cat /tmp/timer)/" "$manifest" | kubectl apply --server-side --validate=false --filename -
      echo applied >"$state"
    elif [ -e "$state" ]; then
      if [ "$(cat "$state")" = applied ]; then
        seen=$(present) || seen=unknown
        if [ "$seen" != present ]; then
          kubectl delete --filename "$manifest" --ignore-not-found --wait=false
          fail "the resource of $2 was not seen to last until the end of the fault"
        fi
        echo removing >"$state"
      fi
      kubectl delete --filename "$manifest" --ignore-not-found --wait=false
      # A chaos tool keeps the resource, by a finalizer, until it has undone the fault.
      until seen=$(present) && [ -z "$seen" ]; do sleep 1; done
      rm "$state"
    fi
    ;;
  *) fail "kube-fault has no command $verb" ;;
esac
