#!/bin/bash
# A stand-in for Chaos Mesh: a pod is stopped while a PodChaos selects it by name.
kubectl get podchaos --all-namespaces --watch \
  --output 'jsonpath={.metadata.namespace} {.metadata.name} {.spec.selector.labelSelectors.*} {.metadata.deletionTimestamp}{"\n"}' |
  while read -r namespace name pod deleted; do
    container=$(kubectl -n "$namespace" get "pod/$pod" --output 'jsonpath={.status.containerStatuses[0].containerID}')
    if [ -z "$deleted" ]; then
      ctr task kill --signal STOP "${container##*/}"
    else
      ctr task kill --signal CONT "${container##*/}"
      kubectl -n "$namespace" patch "podchaos/$name" --type merge --patch '{"metadata": {"finalizers": null}}'
    fi
  done
