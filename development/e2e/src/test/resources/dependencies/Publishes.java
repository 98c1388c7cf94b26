package org.example;

import dev.tidings.EventType;
import dev.tidings.Tidings;
import dev.tidings.spring.Subscribe;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Publishes one event, and ends when it has arrived. */
@SpringBootApplication(proxyBeanMethods = false)
public class Publishes {

    @EventType("ship.sighted")
    record Sighted(Map<String, String> ship) {}

    private final CompletableFuture<Sighted> arrival = new CompletableFuture<>();

    @Subscribe(queue = "pilot")
    void on(Sighted event) {
        arrival.complete(event);
    }

    public static void main(String[] arguments) {
        try (var context = SpringApplication.run(Publishes.class, arguments)) {
            context.getBean(Tidings.class).inTransaction(tx -> tx.publish(new Sighted(Map.of("name", "Argo"))));
            System.out.println("Arrived: " + context.getBean(Publishes.class).arrival.join());
        }
    }
}
