# The application of examples/console. See docs/operations/kubernetes.md.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tidings-console
spec:
  replicas: 2
  selector:
    matchLabels: {app: tidings-console}
  template:
    metadata:
      labels: {app: tidings-console}
    spec:
      enableServiceLinks: false   # they would add variables that begin with TIDINGS_CONSOLE
      containers:
        - name: console
          image: registry.example.org/console:1.0
          ports:
            - {name: http, containerPort: 8080}
          envFrom:
            - secretRef: {name: tidings-databases}
            - secretRef: {name: tidings-console}
          env:
            - {name: SERVER_ADDRESS, value: 0.0.0.0}
            - {name: SERVER_PORT, value: "8080"}
            - {name: SERVER_REQUEST_HEADER_FORWARDED_STRATEGY, value: native}   # the provider must get the public address
          startupProbe:
            httpGet: {path: /tidings/health, port: http}
            periodSeconds: 5
            failureThreshold: 36
          livenessProbe:
            httpGet: {path: /tidings/health, port: http}
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /tidings/health, port: http}
            timeoutSeconds: 5
          lifecycle:
            preStop:
              sleep: {seconds: 5}
          resources:
            requests: {cpu: 250m, memory: 1Gi}
            limits: {memory: 1Gi}
---
apiVersion: v1
kind: Service
metadata:
  name: tidings-console
spec:
  selector: {app: tidings-console}
  ports:
    - {port: 80, targetPort: http}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: tidings-console
spec:
  tls:
    - hosts: [tidings.example.org]
      secretName: tidings-console-tls
  rules:
    - host: tidings.example.org
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: tidings-console
                port: {number: 80}
