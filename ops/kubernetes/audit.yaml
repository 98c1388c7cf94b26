# Audits all services each hour. A job fails if a message is missing. See docs/operations/kubernetes.md.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: tidings-audit
spec:
  schedule: "17 * * * *"
  concurrencyPolicy: Forbid
  failedJobsHistoryLimit: 5
  jobTemplate:
    spec:
      backoffLimit: 0
      activeDeadlineSeconds: 3000
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: audit
              image: registry.example.org/tidings-tool:0.1.0-SNAPSHOT
              args: [audit, --wait]
              envFrom:
                - secretRef: {name: tidings-databases}
              resources:
                requests: {cpu: 250m, memory: 1Gi}
                limits: {memory: 1Gi}
