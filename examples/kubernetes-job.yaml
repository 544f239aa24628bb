# A hunt on eight pods, which share a volume. Name your image of Minos in both places. When the Job is complete:
#   kubectl exec minos-hunt-files-0 -- minos merge /hunt/out --out /hunt/whole
#   kubectl cp minos-hunt-files-0:whole whole
apiVersion: batch/v1
kind: Job
metadata:
  name: minos-hunt
spec:
  completionMode: Indexed
  completions: 8          # shards; JOB_COMPLETIONS below says the same
  parallelism: 8
  backoffLimit: 16        # a new pod goes on where a lost one stopped
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      containers:
        - name: minos
          image: registry.example/minos
          command: [sh, -c]
          # A verdict (0, 1 or 2) ends the shard, whatever it is. If Minos itself failed, the shard is tried again.
          args: ["minos hunt --target reference --shard auto --time-limit 2h --out /hunt/out || [ $? -le 2 ]"]
          env:
            - name: JOB_COMPLETIONS
              value: "8"
          resources:
            requests: {cpu: "2", memory: 4Gi}
          volumeMounts: [{name: hunt, mountPath: /hunt}]
      volumes: [{name: hunt, persistentVolumeClaim: {claimName: minos-hunt}}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: minos-hunt
spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 50Gi}}}
---
# A pod without a controller would block the drain of its node.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: minos-hunt-files
spec:
  serviceName: minos-hunt-files
  selector: {matchLabels: {app: minos-hunt-files}}
  template:
    metadata: {labels: {app: minos-hunt-files}}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 1
      containers:
        - name: minos
          image: registry.example/minos
          command: [sleep, infinity]
          workingDir: /hunt
          volumeMounts: [{name: hunt, mountPath: /hunt}]
      volumes: [{name: hunt, persistentVolumeClaim: {claimName: minos-hunt}}]
