package dev.tidings.shop.order;

import dev.tidings.eventstore.Projection;
import dev.tidings.saga.Saga;
import dev.tidings.shop.service.HttpApi;
import dev.tidings.shop.service.ShopService;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** order-service: {@code POST /orders} starts a saga. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableConfigurationProperties(OrderProperties.class)
@Import(HttpApi.class)
public class OrderService {

    public static final ShopService SERVICE = new ShopService("order-service", OrderService.class);

    @Bean
    Saga<OrderState> orderSaga(OrderProperties properties, Orders orders) {
        return OrderSaga.withReview(properties, orders);
    }

    @Bean
    Saga<OrderState> formerOrderSaga(OrderProperties properties, Orders orders) {
        return OrderSaga.withoutReview(properties.patience(), orders);
    }

    @Bean
    Projection customerOrdersProjection(CustomerOrders orders) {
        return orders.projection();
    }
}
