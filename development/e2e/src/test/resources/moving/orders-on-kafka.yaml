tidings:
  broker:
    type: kafka
  events:
    - { type: com.acme.Customer, name: customer.changed, exchange: customers, subject: id }
    - { type: com.acme.Gift, name: gift.added, exchange: gifts, subject: customerId }
  subscriptions:
    orders:
      type-from: header:__TypeId__
      id-from: message-id
      subject-from: header:kafka-key
      ordered: block
      concurrency: 1
