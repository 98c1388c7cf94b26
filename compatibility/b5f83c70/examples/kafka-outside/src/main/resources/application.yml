spring:
  application.name: orders
  datasource.url: jdbc:postgresql://localhost:5432/orders
  kafka:
    bootstrap-servers: localhost:9092
    consumer.auto-offset-reset: earliest
tidings:
  forward:
    - queue: orders-to-kafka
      to: kafka
      exchange: order.events
      pattern: order.confirmed
  subscriptions:
    payments.ordered: block
