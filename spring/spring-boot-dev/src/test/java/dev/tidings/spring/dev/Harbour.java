package dev.tidings.spring.dev;

import dev.tidings.EventType;
import dev.tidings.spring.Subscribe;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** An application without any property but its name. */
@SpringBootApplication(proxyBeanMethods = false)
class Harbour {

    volatile boolean isFull = true;
    volatile boolean isMoored;

    @EventType("ship.sighted")
    record ShipSighted(String name) {}

    @Subscribe(queue = "pilot.queue")
    void moor(ShipSighted ship) {
        if (isFull) throw new IllegalStateException("no berth for " + ship.name());
        isMoored = true;
    }
}
