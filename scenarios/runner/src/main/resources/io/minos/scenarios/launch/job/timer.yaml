---
# This Job never starts a pod. It owns the chaos resources, and expires 30 s after Minos was last alive.
apiVersion: batch/v1
kind: Job
metadata: {name: @NAME@-timer@NAMESPACE@}
spec:
  suspend: true
  parallelism: 0
  ttlSecondsAfterFinished: 0
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext: @POD_SECURITY@
      containers:
        - name: none
          image: @IMAGE@
          command: ["true"]
          securityContext: @CONTAINER_SECURITY@
          resources: @SMALL_RESOURCES@
