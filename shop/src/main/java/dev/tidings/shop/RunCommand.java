package dev.tidings.shop;

import dev.tidings.shop.email.EmailService;
import dev.tidings.shop.gateway.PaymentGateway;
import dev.tidings.shop.inventory.InventoryService;
import dev.tidings.shop.order.OrderService;
import dev.tidings.shop.payment.PaymentService;
import dev.tidings.shop.service.ShopService;
import dev.tidings.shop.user.UserService;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Command {@code run}: runs one service in this process. */
@Command(
        name = "run",
        description = "Runs one service on the configured broker and database, until it is stopped.",
        mixinStandardHelpOptions = true,
        usageHelpWidth = 120,
        footer = {
            "",
            "Services: user-service (port 3001), email-service (3002), order-service (3003), inventory-service (3004),",
            "payment-service (3005), and payment-gateway (3006): a simulator on 127.0.0.1 that reads only SERVER_PORT.",
            "",
            "Environment:",
            "  TIDINGS_BROKER_URI          amqp://user:password@host:5672/vhost, or amqps://",
            "  TIDINGS_BROKER_TYPE         postgres (queues in the database) or kafka; then leave out TIDINGS_BROKER_URI",
            "  SPRING_KAFKA_BOOTSTRAP_SERVERS",
            "                              host:9092,... for kafka; the other SPRING_KAFKA_ variables set TLS and SASL",
            "  TIDINGS_DATABASE_URL        jdbc:postgresql://host:5432/database",
            "  TIDINGS_DATABASE_USER       the role that owns the service's schema",
            "  TIDINGS_DATABASE_PASSWORD   its password",
            "  SERVER_PORT, SERVER_ADDRESS where the service listens; default address 127.0.0.1",
            "  EMAIL_SMTP_HOST, EMAIL_SMTP_PORT, EMAIL_SMTP_TLS, EMAIL_SMTP_USERNAME, EMAIL_SMTP_PASSWORD, EMAIL_FROM",
            "                              mail server of email-service; default 127.0.0.1:25 without TLS",
            "  EMAIL_STOCK_ALERTS_TO       recipient of low-stock alerts",
            "  PAYMENT_GATEWAY, PAYMENT_GATEWAY_TIMEOUT",
            "                              gateway of payment-service; default http://127.0.0.1:3006 and 2s",
            "  INVENTORY_RESERVATION_TIME  how long goods stay reserved for an open order; default 30m",
            "  ORDER_PATIENCE              how long order-service waits for a reply; default 30s",
            "  ORDER_REVIEW_TIME           how long a large order waits for its review; default 15m"
        })
final class RunCommand implements Callable<Integer> {

    private static final List<ShopService> SERVICES = List.of(
            UserService.SERVICE,
            EmailService.SERVICE,
            OrderService.SERVICE,
            InventoryService.SERVICE,
            PaymentService.SERVICE);

    private static final String GATEWAY = "payment-gateway";
    private static final int HIGHEST_PORT = 65_535;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Parameters(
            paramLabel = "<service>",
            description = "A service from the list below; user is short for user-service.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private String service;

    /** Runs until a signal ends the process; Spring then closes the service. */
    @Override
    public Integer call() throws InterruptedException {
        if (service.equals(GATEWAY)) return runGateway();
        var chosen = named(service);
        var running = chosen.startAlone();
        spec.commandLine().getOut().println(chosen.name() + " listens on port " + running.port());
        new CountDownLatch(1).await();
        return CommandLine.ExitCode.OK;
    }

    private int runGateway() throws InterruptedException {
        try (var gateway = PaymentGateway.start(gatewayPort(System.getenv("SERVER_PORT")))) {
            spec.commandLine().getOut().println(GATEWAY + " listens on port " + gateway.port());
            new CountDownLatch(1).await();
            return CommandLine.ExitCode.OK;
        }
    }

    private int gatewayPort(@Nullable String port) {
        if (port == null) return PaymentGateway.PORT;
        if (port.matches("[0-9]{1,5}") && Integer.parseInt(port) <= HIGHEST_PORT) return Integer.parseInt(port);
        throw new CommandLine.ParameterException(
                spec.commandLine(),
                "SERVER_PORT is '" + port + "'. Set it to a number from 0 to " + HIGHEST_PORT + ".");
    }

    private ShopService named(String name) {
        return SERVICES.stream()
                .filter(known -> known.name().equals(name) || known.name().equals(name + "-service"))
                .findAny()
                .orElseThrow(() -> new CommandLine.ParameterException(
                        spec.commandLine(),
                        "Unknown service " + name + ". Choose one of: "
                                + SERVICES.stream().map(ShopService::name).collect(Collectors.joining(", ")) + ", "
                                + GATEWAY + "."));
    }
}
