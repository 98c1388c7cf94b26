tidings:
  broker:
    existing-queues: billing.orders, billing.orders.dlq
    existing-exchanges: customers, orders, billing
  subscriptions:
    "billing.orders":
      type-from: header:__TypeId__
      id-from: message-id
