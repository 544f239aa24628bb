apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: freezechaos.chaos.test}
spec:
  group: chaos.test
  scope: Namespaced
  names: {kind: FreezeChaos, plural: freezechaos}
  versions:
    - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
