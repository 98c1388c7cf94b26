spring:
  application.name: billing
  datasource.url: jdbc:postgresql://localhost:5432/billing
tidings:
  broker:
    uri: amqp://localhost:5672
    # Tidings uses these as they are: a classic queue and two direct exchanges.
    existing-queues: billing.customers
    existing-exchanges: crm, billing
  subscriptions:
    "billing.customers":
      # The CRM sends bare JSON. It creates each customer once, so the customer's id can tell duplicates.
      type-from: header:__TypeId__
      id-from: field:id
      id-is-subject: true
      concurrency: 1 # as the former listener
