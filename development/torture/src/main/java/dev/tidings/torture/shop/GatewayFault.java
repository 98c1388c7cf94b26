package dev.tidings.torture.shop;

import dev.tidings.torture.fault.ActiveFault;
import dev.tidings.torture.fault.Fault;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** The gateway fails or hangs for a while, so that the circuit breakers open. */
record GatewayFault(String kind, GatewayClient till, String faults) implements Fault {

    private static final Duration LASTS = Duration.ofSeconds(5);

    static GatewayFault failing(GatewayClient till) {
        return new GatewayFault("gateway-fails", till, "{\"error\":1}");
    }

    static GatewayFault hanging(GatewayClient till) {
        return new GatewayFault("gateway-hangs", till, "{\"hang\":1,\"hangMillis\":4000}");
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) throws InterruptedException {
        till.tell(faults);
        return new ActiveFault("payment gateway", LASTS, () -> till.tell(GatewayClient.USUAL));
    }
}
