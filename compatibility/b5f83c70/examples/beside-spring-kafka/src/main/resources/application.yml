spring:
  application.name: billing
  datasource.url: jdbc:postgresql://localhost:5432/billing
  kafka.bootstrap-servers: localhost:9092
tidings:
  broker.type: kafka
  subscriptions:
    billing: # the group of the former listener, so Tidings goes on from its offsets
      # The CRM sends bare JSON. It creates each customer once, so the customer's id can tell duplicates.
      type-from: header:__TypeId__
      id-from: field:id
      id-is-subject: true
      subject-from: header:kafka-key
      ordered: block
      concurrency: 1
