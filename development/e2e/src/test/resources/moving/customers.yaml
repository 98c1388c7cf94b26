tidings:
  broker:
    existing-queues: customers.invoices, customers.invoices.dlq
    existing-exchanges: customers, orders, billing
  subscriptions:
    "customers.invoices":
      type-from: routing-key
      at-least-once: true
