#!/bin/sh
# The commands of faults. HOST is POD.SERVICE, and FILE has a resource of a chaos tool.
#   kube-fault delete|kill|gone|ready HOST
#   kube-fault apply|remove FILE HOST
# MEMBER_PODS lists the pods that the experiment attaches to.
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

# is_under_fault POD: succeeds if this experiment has hit the pod, and has not healed it yet
is_under_fault() {
  for mark in "$marks/deleted-$1" "$marks/applied-$1".*; do [ ! -e "$mark" ] || return 0; done
  return 1
}

# evict OPTIONS [QUERY]: unlike a deletion, an eviction obeys the pod's PodDisruptionBudget
evict() {
  # Only kubectl's log of the response has the budget's name.
  response=$(printf '{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "%s"},
    "deleteOptions": {"preconditions": {"uid": "%s"}%s}}' "$pod" "$uid" "$1" |
    kubectl create --raw "/api/v1/namespaces/$namespace/pods/$pod/eviction${2-}" --filename - --v=8 2>&1) && return
  budget=$(printf '%s\n' "$response" | sed -n 's/.*The disruption budget \([^"\\]*\).*/\1/p' | tail -n 1)
  [ -z "$budget" ] || fail "the PodDisruptionBudget $budget"
  fail "the API server did not allow its eviction: $(printf '%s\n' "$response" | tail -n 1)"
}

# Fails with the reason if a member is down that this experiment has not hit, or if the budget allows no disruption.
check_safety() {
  excused=0
  for member in ${MEMBER_PODS:-$pod}; do
    readiness=$(look "pod/$member" "$ready") || exit 1
    [ "$readiness" != True ] || continue
    is_under_fault "$member" || fail "the pod $member is not ready"
    [ "${member%-*}" != "${pod%-*}" ] || excused=$((excused + 1))
  done
  # The StatefulSet may have more members than the experiment attaches to.
  if [ "$owner" = StatefulSet ]; then
    counts=$(kubectl get "statefulset/${pod%-*}" --output 'jsonpath={.spec.replicas} {.status.readyReplicas}') || exit 1
    replicas=${counts% *} available=${counts#* }
    [ $((${available:-0} + excused)) -ge "$replicas" ] ||
      fail "only ${available:-0} of the $replicas pods of the StatefulSet ${pod%-*} are ready"
  fi
  # Admission webhooks learn of a dry run only from the query. Strimzi's Drain Cleaner would restart the pod.
  evict ', "dryRun": ["All"]' '?dryRun=All'
}

# Readiness and budgets lag behind the heal of an earlier fault, by a probe's period.
require_safety() {
  end=$(($(date +%s) + 15))
  until reason=$(check_safety 2>&1); do
    [ "$(date +%s)" -lt "$end" ] || fail "$pod was not hit, because $reason"
    sleep 1
  done
}

read_target() {
  seen=$(look "pod/$pod" \
    '{.metadata.uid}/{.metadata.namespace}/{.metadata.ownerReferences[?(@.controller==true)].kind}/{.spec.subdomain}')
  [ -n "$seen" ] || fail "there is no pod $pod"
  IFS=/ read -r uid namespace owner subdomain <<END
$seen
END
}

case $verb in
  delete | kill)
    read_target
    [ "$owner $subdomain" = "StatefulSet ${service%%.*}" ] ||
      fail "the pod $pod is not that of a StatefulSet at $host, so it was not deleted"
    require_safety
    # With a grace period of 0, the next pod could start while this one still runs.
    if [ "$verb" = kill ]; then evict ', "gracePeriodSeconds": 1'; else evict ''; fi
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
        */*[1-9]*) echo "it has started, and crashed"; break ;;
      esac
    done
    rm "$deleted"
    ;;
  apply | remove)
    manifest=/experiment/$pod.$2.json
    state=$marks/applied-$pod.$2
    present() { kubectl get --filename "$manifest" --ignore-not-found --output 'jsonpath=present{.metadata.deletionTimestamp}'; }
    if [ "$verb" = apply ]; then
      read_target
      require_safety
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
