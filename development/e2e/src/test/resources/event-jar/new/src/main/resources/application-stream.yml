# The settings of docs/guide/from-spring-amqp.md, "Spring Cloud Stream", and a second destination without a Function.
tidings:
  events:
    - { type: com.acme.Invoice, name: invoice.sent, exchange: invoices, routing-key: invoices }
    - { type: com.acme.Order, name: order.placed, exchange: orders, routing-key: orders }
  broker:
    priority: 0
    existing-queues: invoices.orders, orders.orders
  subscriptions:
    "invoices.orders":
      type-from: constant:invoice.sent
      id-from: field:id
      always-bare: true
    "orders.orders":
      type-from: constant:order.placed
      id-from: field:id
