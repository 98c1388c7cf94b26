# The settings of docs/guide/from-spring-amqp.md, step 1.
tidings:
  events:
    - { type: com.acme.Invoice, name: invoice.sent, exchange: invoices, routing-key: sent }
    - { type: com.acme.Order, name: order.placed, exchange: orders, routing-key: placed }
  broker:
    priority: 0
    existing-queues: invoices.orders, orders.orders
    existing-exchanges: invoices, orders
  subscriptions:
    "invoices.orders":
      type-from: header:__TypeId__
      id-from: field:id
    "orders.orders":
      type-from: header:__TypeId__
      id-from: field:id
