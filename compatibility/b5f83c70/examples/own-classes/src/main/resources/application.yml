spring:
  application.name: library
  datasource.url: jdbc:postgresql://localhost:5432/library
tidings:
  broker.uri: amqp://localhost:5672
  spring-events: true
  events:
    - type: org.example.events.BookLent
      name: book.lent
      subject: isbn
