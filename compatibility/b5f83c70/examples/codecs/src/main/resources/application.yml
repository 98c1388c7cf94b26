spring:
  application.name: billing
  datasource.url: jdbc:postgresql://localhost:5432/billing
  kafka:
    bootstrap-servers: localhost:9092
    producer.value-serializer: io.apicurio.registry.serde.avro.AvroKafkaSerializer
    consumer.value-deserializer: io.apicurio.registry.serde.avro.AvroKafkaDeserializer
    consumer.auto-offset-reset: earliest
    properties:
      apicurio.registry.url: ${registry.url:http://localhost:8080/apis/registry/v2}
      apicurio.registry.auto-register: true
      apicurio.registry.use-specific-avro-reader: true
      apicurio.registry.fault-tolerant-refresh: true
tidings:
  broker.type: kafka
  events:
    - { type: com.acme.avro.OrderPlaced, name: order.placed, exchange: orders, subject: id, codec: kafka }
    - { type: com.acme.avro.InvoiceIssued, name: invoice.issued, exchange: invoices, subject: orderId, codec: kafka }
  subscriptions:
    billing: # the name of your consumer group
      type-from: routing-key
      id-from: message-id
      subject-from: header:kafka-key
      ordered: block
      concurrency: 1
