spring:
  application.name: orders
  datasource.url: jdbc:postgresql://localhost:5432/orders
tidings.broker.uri: amqp://localhost:5672
