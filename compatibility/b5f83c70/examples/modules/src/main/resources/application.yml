spring:
  application.name: shop
  datasource.url: jdbc:postgresql://localhost:5432/shop
tidings.broker.type: postgres
