apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: podchaos.chaos-mesh.org}
spec:
  group: chaos-mesh.org
  scope: Namespaced
  names: {kind: PodChaos, plural: podchaos}
  versions:
    - {name: v1alpha1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
---
# This asks what Chaos Mesh's webhook asks (pkg/webhook/validate_auth.go): may the user create this kind in the selected
# namespace? The question has no resource name.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: vauth}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [chaos-mesh.org], apiVersions: [v1alpha1], operations: [CREATE, UPDATE], resources: ["*"]}]
  validations:
    - expression: >-
        authorizer.group('chaos-mesh.org').resource(request.kind.kind.lowerAscii()).namespace(request.namespace)
        .check('create').allowed()
      messageExpression: request.userInfo.username + ' is forbidden on namespace ' + request.namespace
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: vauth}
spec: {policyName: vauth, validationActions: [Deny]}
