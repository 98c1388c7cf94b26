# Creates or updates Tidings' tables before a deployment. See docs/operations/kubernetes.md.
apiVersion: batch/v1
kind: Job
metadata:
  name: orders-migrate
spec:
  backoffLimit: 2
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: tables
          image: registry.example.org/tidings-tool:0.1.0-SNAPSHOT   # the version of Tidings in the service
          args: [migrate, --schema, tidings]
          envFrom:
            - secretRef: {name: orders-migrator}
        # Only for the service whose database has the queues. For all others, and on RabbitMQ and Kafka, delete this container.
        - name: queues
          image: registry.example.org/tidings-tool:0.1.0-SNAPSHOT
          args: [migrate, --broker]
          envFrom:
            - secretRef: {name: orders-migrator}
