tidings:
  events:
    - { type: com.acme.Customer, name: customer.created, exchange: customers, subject: id }
    - { type: com.acme.Order, name: order.placed, exchange: orders, routing-key: placed, subject: customerId }
    - { type: com.acme.Gift, name: order.gift-added, exchange: orders, routing-key: gift, subject: customerId }
  broker:
    priority: 0
    existing-queues: orders.customers, orders.customers.dlq
    existing-exchanges: customers, orders, billing
  subscriptions:
    "orders.customers":
      type-from: header:__TypeId__
      at-least-once: true
      concurrency: 1
