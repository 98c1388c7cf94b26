tidings:
  events:
    - type: com.acme.Order
      name: order.changed
      subject: customerId
      exchange: orders
      other-exchanges: [payment-orders, paid-orders]
