# Scales a service by the work that is due. It needs KEDA. See docs/operations/kubernetes.md.
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: orders
spec:
  scaleTargetRef: {name: orders}
  minReplicaCount: 1   # before you set 0, read "Scale to zero" in the manual
  maxReplicaCount: 4
  pollingInterval: 15
  triggers:
    - type: postgresql
      metadata:
        query: select tidings.work_due()
        targetQueryValue: "500"   # for each instance
      authenticationRef: {name: orders-autoscaler}
---
apiVersion: keda.sh/v1alpha1
kind: TriggerAuthentication
metadata:
  name: orders-autoscaler
spec:
  secretTargetRef:
    - {parameter: connection, name: orders-autoscaler, key: connection}
