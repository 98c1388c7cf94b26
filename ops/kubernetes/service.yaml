# A Spring Boot service with Actuator and a web server. See docs/operations/kubernetes.md.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders
spec:
  replicas: 2   # delete this line if you apply autoscale.yaml
  selector:
    matchLabels: {app: orders}
  template:
    metadata:
      labels: {app: orders}
    spec:
      # The pause of preStop, and twice spring.lifecycle.timeout-per-shutdown-phase: for handlers, then for requests.
      terminationGracePeriodSeconds: 70
      containers:
        - name: orders
          image: registry.example.org/orders:1.0
          ports:
            - {name: http, containerPort: 8080}
          envFrom:
            - secretRef: {name: orders}
          env:
            - {name: SERVER_PORT, value: "8080"}
            - {name: MANAGEMENT_ENDPOINT_HEALTH_PROBES_ENABLED, value: "true"}
            - {name: SPRING_LIFECYCLE_TIMEOUT_PER_SHUTDOWN_PHASE, value: 30s}
            - {name: TIDINGS_DRAIN_TIMEOUT, value: 20s}
            - {name: TIDINGS_STORE_MIGRATE, value: "false"}   # migrate.yaml does it
          # No probe asks for the broker. A restart does not repair it, and the outbox accepts events meanwhile.
          startupProbe:
            httpGet: {path: /actuator/health/liveness, port: http}
            periodSeconds: 5
            failureThreshold: 36
          livenessProbe:
            httpGet: {path: /actuator/health/liveness, port: http}
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /actuator/health/readiness, port: http}
            timeoutSeconds: 5
          lifecycle:
            preStop:
              sleep: {seconds: 5}   # until no new request comes; needs Kubernetes 1.30
          resources:
            requests: {cpu: 500m, memory: 1Gi}
            limits: {memory: 1Gi}
---
apiVersion: v1
kind: Service
metadata:
  name: orders
spec:
  selector: {app: orders}
  ports:
    - {port: 80, targetPort: http}
