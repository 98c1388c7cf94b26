package dev.tidings.shop.inventory;

import dev.tidings.Subscription;
import dev.tidings.shop.service.HttpApi;
import dev.tidings.shop.service.ShopService;
import java.time.Clock;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** inventory-service: a participant of the order saga. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableConfigurationProperties(InventoryProperties.class)
@Import(HttpApi.class)
public class InventoryService {

    public static final ShopService SERVICE = new ShopService("inventory-service", InventoryService.class);

    /** Handles the saga's commands. Tidings sends the return value of each handler as the reply. */
    @Bean
    Subscription inventoryCommands(Warehouse warehouse) {
        return Subscription.of("inventory.commands.queue")
                .concurrency(16)
                .answer(ReserveInventory.class, (message, tx) -> warehouse.reserve(message.data(), tx))
                .answer(
                        ConfirmReservation.class,
                        (message, tx) -> warehouse.confirm(message.data().orderId(), tx))
                .answer(
                        ReleaseInventory.class,
                        (message, tx) -> warehouse.release(message.data().orderId(), tx));
    }

    @Bean
    Clock clock() {
        return Clock.systemUTC();
    }
}
