# Settings of all services; <name>.yaml extends them. Environment variables set what differs between installations:
# TIDINGS_BROKER_URI, TIDINGS_DATABASE_URL, TIDINGS_DATABASE_USER, TIDINGS_DATABASE_PASSWORD, SERVER_PORT, SERVER_ADDRESS.
spring:
  jmx.enabled: false
  threads.virtual.enabled: true
  lifecycle.timeout-per-shutdown-phase: 25s
  datasource:
    url: ${tidings.database.url}
    username: ${tidings.database.user}
    password: ${tidings.database.password}
    hikari:
      pool-name: ${spring.application.name}
      data-source-properties.ApplicationName: ${spring.application.name}
  flyway:
    locations: classpath:db/all,classpath:db/${shop.schema}
    schemas: ${shop.schema}
    default-schema: ${shop.schema}
  web.resources.add-mappings: false

server:
  address: 127.0.0.1
  shutdown: graceful

tidings:
  source: urn:tidings:${spring.application.name}
  store.schema: ${shop.schema}_tidings
  store.history: true # for ./tidings explain

management:
  endpoints.web.exposure.include: health,prometheus,asyncapi
  otlp.metrics.export.enabled: false # Prometheus fetches them
  tracing.exemplars.include: none # Debian 12 has Prometheus 2.42, which would refuse the whole scrape
  endpoint.health:
    show-components: always
    show-details: always # which circuit breakers are open; it listens on loopback unless configured

springdoc:
  api-docs.path: /openapi
  writer-with-order-by-keys: true

logging:
  pattern.correlation: "[correlation=%X{correlationId:--} trace=%X{traceId:--} message=%X{messageId:--}] "
  level:
    dev.tidings: debug
    dev.tidings.spring: info
    # The client already gets an answer.
    org.springframework.web.servlet.PageNotFound: error
    org.apache.kafka: warn # each client would list all its settings
    org.springdoc: warn
    org.springdoc.core.events: error
    # StartFailures explains a failed start in one sentence.
    org.springframework.boot.autoconfigure.logging: warn
