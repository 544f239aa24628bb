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
# A pod without a controller would block the drain of its node.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: @REPORT@@NAMESPACE@}
spec:
  serviceName: @REPORT@
  selector: {matchLabels: {minos-report: @NAME@}}
  template:
    metadata: {labels: {minos-report: @NAME@}}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 1
      imagePullSecrets: @PULL_SECRETS@
      securityContext: @POD_SECURITY@
      containers:
        - name: report
          image: @IMAGE@
          command: [sleep, infinity]
          workingDir: /reports
          securityContext: @CONTAINER_SECURITY@
          resources: @SMALL_RESOURCES@
          volumeMounts: [{name: reports, mountPath: /reports}]
      volumes: [{name: reports, persistentVolumeClaim: {claimName: @NAME@}}]
@FILES@
@TIMER@
---
apiVersion: batch/v1
kind: Job
metadata: @METADATA@
spec:
  backoffLimit: 0
  # The Job expires unless Minos starts in this time. Minos then lifts the deadline.
  activeDeadlineSeconds: @START_WITHIN_SECONDS@
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: @NAME@
      # After SIGTERM, Minos heals its faults, removes its keys and writes the report.
      terminationGracePeriodSeconds: 300
      imagePullSecrets: @PULL_SECRETS@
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
          env:
            - {name: HOME, value: /tmp}
            - {name: CI, value: "true"}
            - {name: JOB, value: @NAME@}
            - {name: START_WITHIN_SECONDS, value: "@START_WITHIN_SECONDS@"}
            - {name: MEMBER_PODS, value: @MEMBER_PODS@}@TIMER_VARIABLE@
          # A Secret of this name may have variables such as ETCDCTL_USER, and the files that they name.
          envFrom: [{secretRef: {name: @NAME@, optional: true}}]
          securityContext: @CONTAINER_SECURITY@
          resources: {requests: {cpu: 500m, memory: 512Mi}, limits: {cpu: "2", memory: 2Gi}}
          volumeMounts:
            - {name: experiment, mountPath: /experiment}
            - {name: secret, mountPath: /secret}
            - {name: reports, mountPath: /reports}
      volumes:
        - {name: experiment, projected: {defaultMode: 365, sources: [@FILE_SOURCES@]}}
        - {name: secret, secret: {secretName: @NAME@, optional: true}}
        - {name: reports, persistentVolumeClaim: {claimName: @NAME@}}
