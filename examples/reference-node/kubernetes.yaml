# Three members. The image is yours to make, with examples/Dockerfile; see docs/stores/reference.md of Minos.
apiVersion: v1
kind: Service
metadata:
  name: minos-node
  labels: {app: minos-node}
spec:
  clusterIP: None
  # Members must find each other before they are ready: they become ready by that.
  publishNotReadyAddresses: true
  selector: {app: minos-node}
  ports:
    - {name: client, port: 2379}
    - {name: peer, port: 2380}
    - {name: metrics, port: 2381}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: minos-node
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: minos-node}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: minos-node
spec:
  serviceName: minos-node
  replicas: 3
  # A member of a new cluster waits for a majority of the others: all must be started at once.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: minos-node}
  template:
    metadata:
      labels: {app: minos-node}
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "2381"
    spec:
      terminationGracePeriodSeconds: 30
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app: minos-node}
      containers:
        - name: node
          image: registry.example/minos
          command: [minos, node]
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: ETCD_NAME
              value: $(POD_NAME)
            - name: ETCD_DATA_DIR
              value: /data/$(POD_NAME).etcd
            - name: ETCD_LISTEN_PEER_URLS
              value: http://0.0.0.0:2380
            - name: ETCD_LISTEN_CLIENT_URLS
              value: http://0.0.0.0:2379
            - name: ETCD_LISTEN_METRICS_URLS
              value: http://0.0.0.0:2381
            - name: ETCD_INITIAL_ADVERTISE_PEER_URLS
              value: http://$(POD_NAME).minos-node:2380
            - name: ETCD_ADVERTISE_CLIENT_URLS
              value: http://$(POD_NAME).minos-node:2379
            - name: ETCD_INITIAL_CLUSTER
              value: minos-node-0=http://minos-node-0.minos-node:2380,minos-node-1=http://minos-node-1.minos-node:2380,minos-node-2=http://minos-node-2.minos-node:2380
            - name: ETCD_INITIAL_CLUSTER_TOKEN
              value: minos-1
            - name: ETCD_AUTO_COMPACTION_RETENTION
              value: 1h
            - name: ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK
              value: "true"
            - name: ETCD_EXPERIMENTAL_CORRUPT_CHECK_TIME
              value: 1h
            - name: ETCD_LOGGER
              value: zap
          ports:
            - {name: client, containerPort: 2379}
            - {name: peer, containerPort: 2380}
            - {name: metrics, containerPort: 2381}
          # Nobody is restarted because there is no leader, or for an alarm: only one that does not answer at all.
          livenessProbe:
            tcpSocket: {port: client}
            periodSeconds: 10
            failureThreshold: 6
          # Members of a new cluster listen only when a majority is there.
          startupProbe:
            tcpSocket: {port: client}
            periodSeconds: 5
            failureThreshold: 60
          readinessProbe:
            httpGet: {path: /health, port: metrics}
            periodSeconds: 5
            timeoutSeconds: 3
          resources:
            requests: {cpu: 500m, memory: 1Gi}
            limits: {memory: 2Gi}
          volumeMounts:
            - {name: data, mountPath: /data}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
