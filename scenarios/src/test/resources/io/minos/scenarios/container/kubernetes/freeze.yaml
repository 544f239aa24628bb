apiVersion: chaos.test/v1
kind: FreezeChaos
metadata:
  finalizers: [chaos.test/resume]
spec:
  pod: {pod}
