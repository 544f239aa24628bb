# A campaign on eight pods. They share a volume that holds suite.yaml; then: ./minos merge /campaign/out --out whole
apiVersion: batch/v1
kind: Job
metadata:
  name: minos-campaign
spec:
  completionMode: Indexed
  completions: 8          # shards; JOB_COMPLETIONS below says the same
  parallelism: 8
  backoffLimit: 16        # a new pod goes on where a lost one stopped
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: minos
          # Build the image with the Dockerfile beside this file, push it to your own registry, and name it here.
          image: registry.example.com/your-team/minos:0.3.0
          command: [sh, -c]
          # A verdict (0, 1 or 2) ends the shard, whatever it is. If Minos itself failed, the shard is tried again.
          args: ["minos campaign /campaign/suite.yaml --shard auto --time-limit 2h --out /campaign/out || [ $? -le 2 ]"]
          env:
            - name: JOB_COMPLETIONS
              value: "8"
          resources:
            requests: {cpu: "2", memory: 4Gi}
          volumeMounts:
            - {name: campaign, mountPath: /campaign}
      volumes:
        - name: campaign
          persistentVolumeClaim:
            claimName: campaign    # ReadWriteMany
