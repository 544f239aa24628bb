apiVersion: v1
kind: ServiceAccount
metadata: @METADATA@
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: @METADATA@
rules:
@RULES@
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: @METADATA@
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: @NAME@}
subjects: [{kind: ServiceAccount, name: @NAME@}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: @METADATA@
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
# The report is fetched through this pod, since no file can be copied from one that has ended.
apiVersion: v1
kind: Pod
metadata: {name: @NAME@-report@NAMESPACE@, labels: {minos-report: @NAME@}}
spec:
  automountServiceAccountToken: false
  terminationGracePeriodSeconds: 1
  securityContext: @POD_SECURITY@
  containers:
    - name: report
      image: @IMAGE@
      command: [sleep, infinity]
      workingDir: /reports
      securityContext: @CONTAINER_SECURITY@
      resources: {requests: {cpu: 10m, memory: 16Mi}}
      volumeMounts: [{name: reports, mountPath: /reports}]
  volumes: [{name: reports, persistentVolumeClaim: {claimName: @NAME@}}]
---
apiVersion: v1
kind: ConfigMap
metadata: @METADATA@
@FILES@
@TIMER@
---
apiVersion: batch/v1
kind: Job
metadata: @METADATA@
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: @NAME@
      # After SIGTERM, Minos heals its faults, removes its keys and writes the report.
      terminationGracePeriodSeconds: 300
      securityContext: @POD_SECURITY@
      # Only pods on one node can share the volume.
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {minos-report: @NAME@}}}
      containers:
        - name: minos
          image: @IMAGE@
          command: [/experiment/job.sh]
          args: [run, @SCENARIO@, --yes, --out, /reports/run]
          workingDir: /experiment
          env: [{name: HOME, value: /tmp}, {name: CI, value: "true"}@TIMER_VARIABLE@]
          # A Secret of this name may have variables such as ETCDCTL_USER, and the files that they name.
          envFrom: [{secretRef: {name: @NAME@, optional: true}}]
          securityContext: @CONTAINER_SECURITY@
          resources: {requests: {cpu: 500m, memory: 512Mi}}
          volumeMounts:
            - {name: experiment, mountPath: /experiment}
            - {name: secret, mountPath: /secret}
            - {name: reports, mountPath: /reports}
      volumes:
        - {name: experiment, configMap: {name: @NAME@, defaultMode: 365}}
        - {name: secret, secret: {secretName: @NAME@, optional: true}}
        - {name: reports, persistentVolumeClaim: {claimName: @NAME@}}
