# The store of examples/http-store. As process 1 it ignores SIGTERM, so only a kill ends it soon.
apiVersion: v1
kind: Service
metadata: {name: kv}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: kv}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kv}
spec:
  serviceName: kv
  selector: {matchLabels: {app: kv}}
  template:
    metadata: {labels: {app: kv}}
    spec:
      terminationGracePeriodSeconds: 600
      containers:
        - name: kv
          image: localhost/minos:test
          command: [python3, /code/store.py, --name=n1, --host=0.0.0.0, --port=7000, --peer-port=7001, "--cluster=n1=localhost:7001", --data=/data]
          readinessProbe: {tcpSocket: {port: 7000}, periodSeconds: 1}
          resources: {requests: {cpu: 50m, memory: 32Mi}, limits: {cpu: "1", memory: 256Mi}}
          volumeMounts: [{name: code, mountPath: /code}, {name: data, mountPath: /data}]
      volumes: [{name: code, configMap: {name: kv}}, {name: data, emptyDir: {}}]
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
