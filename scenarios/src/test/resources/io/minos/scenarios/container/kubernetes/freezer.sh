#!/bin/bash
# A chaos tool in the manner of Chaos Mesh: a pod is stopped while a FreezeChaos names it.
kubectl get freezechaos --all-namespaces --watch \
  --output 'jsonpath={.metadata.namespace} {.metadata.name} {.spec.pod} {.metadata.deletionTimestamp}{"\n"}' |
  while read -r namespace name pod deleted; do
    container=$(kubectl -n "$namespace" get "pod/$pod" --output 'jsonpath={.status.containerStatuses[0].containerID}')
    if [ -z "$deleted" ]; then
      ctr task kill --signal STOP "${container##*/}"
    else
      ctr task kill --signal CONT "${container##*/}"
      kubectl -n "$namespace" patch "freezechaos/$name" --type merge --patch '{"metadata": {"finalizers": null}}'
    fi
  done
