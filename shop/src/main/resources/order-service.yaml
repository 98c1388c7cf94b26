shop.schema: order_service
spring.application.name: order-service
server.port: 3003

# ORDER_PATIENCE: how long the saga waits for a reply before it repeats the command.
order.patience: 30s

# ORDER_REVIEW_TIME: how long a large order waits for its review. Goods must stay reserved for longer.
order.review-time: 15m
