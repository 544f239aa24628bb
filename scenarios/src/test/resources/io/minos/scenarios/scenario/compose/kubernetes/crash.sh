#!/bin/bash
# Kills kv-0 of the namespace crashing, whose successor crashes, and then tries to hit kv-1.
kubectl create configmap kv --from-literal 'store.py=exit(1)' -n crashing --dry-run=client -o yaml | kubectl replace -f -
cp "$KUBECONFIG" crashing.config
export KUBECONFIG=$PWD/crashing.config TMPDIR=$PWD
kubectl config set-context --current --namespace crashing
before=$(kubectl get pod/kv-1 -o 'jsonpath={.metadata.uid}')
for verb in kill ready; do timeout 180 sh kube-fault.sh $verb kv-0.kv; done
MEMBER_PODS='kv-0 kv-1' sh kube-fault.sh kill kv-1.kv
MEMBER_PODS=kv-1 sh kube-fault.sh delete kv-1.kv
[ "$(kubectl get pod/kv-1 -o 'jsonpath={.metadata.uid}{.metadata.deletionTimestamp}')" != "$before" ] || echo unharmed
touch crash.ended
