tidings:
  broker:
    existing-queues: orders.customers, orders.customers.dlq
    existing-exchanges: customers, orders, billing
  subscriptions:
    "orders.customers":
      type-from: header:__TypeId__
      id-from: field:id
