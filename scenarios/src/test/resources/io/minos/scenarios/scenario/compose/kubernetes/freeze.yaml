apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  # Chaos Mesh adds its finalizer itself.
  finalizers: [chaos-mesh/records]
spec:
  action: pod-failure
  mode: all
  selector: {labelSelectors: {statefulset.kubernetes.io/pod-name: {pod}}}
