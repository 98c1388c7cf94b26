name: Bug report
description: Tidings does not do what its manual says.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: |
        Do not report a vulnerability here: follow `SECURITY.md`. Remove passwords and personal data from logs.
  - type: textarea
    id: problem
    attributes:
      label: What happened, and what did you expect?
      description: Say whether a message was lost, took effect twice, or came out of order.
    validations:
      required: true
  - type: textarea
    id: steps
    attributes:
      label: How can we see it?
      description: The steps, with your handler and your settings. A failing test or a small project helps most.
    validations:
      required: true
  - type: input
    id: versions
    attributes:
      label: Versions
      description: Of Tidings, Java, PostgreSQL, your broker, and Spring Boot if you use it.
    validations:
      required: true
  - type: dropdown
    id: transport
    attributes:
      label: Transport
      options: [PostgreSQL, RabbitMQ, Kafka, It does not matter]
    validations:
      required: true
  - type: textarea
    id: output
    attributes:
      label: The log, and the output of `tidings doctor`
      render: text
