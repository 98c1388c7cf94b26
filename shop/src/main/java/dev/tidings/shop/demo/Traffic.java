package dev.tidings.shop.demo;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The customers of {@code ./tidings demo --traffic}. They use the shop over HTTP, one step at a time. The trouble comes
 * from outside the shop: from their mailboxes and their banks. One thread calls {@link #step}.
 */
final class Traffic {

    static final Duration INTERVAL = Duration.ofSeconds(2);

    /** Each round takes about a minute. */
    private static final int STEPS_OF_A_ROUND = 30;

    private static final int ROUNDS_BETWEEN_STUCK_SAGAS = 10;

    /** Keeps a mail waiting for half a minute or more. Many more would open the circuit breaker of email-service. */
    private static final int REFUSALS_OF_A_BUSY_MAILBOX = 6;

    private static final String CORRELATION = "traffic-";
    private static final List<String> NAMES =
            List.of("Grace Hopper", "Alan Turing", "Emmy Noether", "Niels Bohr", "Lise Meitner", "Leonhard Euler");

    private final ShopClient shop;
    private final Mailbox mailbox;
    private final Consumer<Trouble> listener;

    /** Unique for each start, because the database keeps the customers and orders of earlier ones. */
    private final String run = UUID.randomUUID().toString().substring(0, 6);

    private final List<String> customers = new ArrayList<>();
    private long steps;
    private int requests;

    /** @param id of the user or the order, for {@code ./tidings explain} */
    record Trouble(String kind, String id, String text) {}

    Traffic(ShopClient shop, Mailbox mailbox, Consumer<Trouble> listener) {
        this.shop = shop;
        this.mailbox = mailbox;
        this.listener = listener;
    }

    static boolean caused(SeenEvent event) {
        return event.correlationId().startsWith(CORRELATION);
    }

    /** Takes the next step. While the shop refuses new customers, the round waits. */
    void step() throws InterruptedException {
        while (customers.size() < NAMES.size()) {
            var customer = register(address("example.org"));
            if (customer.isEmpty()) return;
            customers.add(customer);
        }
        long round = steps / STEPS_OF_A_ROUND;
        switch ((int) (steps++ % STEPS_OF_A_ROUND)) {
            case 0 -> beginRound();
            case 1 -> registerWithFullMailbox();
            case 2 -> tell("compensation", order("card-declined", 1), "A card is declined, so the goods are released.");
            case 3 -> registerWithBusyMailbox();
            case 4 -> {
                if (round % ROUNDS_BETWEEN_STUCK_SAGAS == 0) cancelAtStubbornBank();
                else order("card-of-a-slow-bank", 1);
            }
            case 15 -> order("card", 2 * Shelves.FULL);
            default -> order("card", 1 + requests % 3);
        }
    }

    private void beginRound() throws InterruptedException {
        mailbox.clear(); // it would otherwise fill the memory
        Shelves.fill(shop);
    }

    private void registerWithFullMailbox() throws InterruptedException {
        var address = address(Mailbox.FULL_ONCE);
        tell("dead letter", register(address), "A full mailbox refuses a welcome mail. It has room now: replay it.");
    }

    private void registerWithBusyMailbox() throws InterruptedException {
        var address = address("busy.example.org");
        mailbox.refuse(address, REFUSALS_OF_A_BUSY_MAILBOX, "451 4.3.2 try again later");
        tell("retry", register(address), "A busy mailbox defers a welcome mail, for up to a minute.");
    }

    private void cancelAtStubbornBank() throws InterruptedException {
        var order = order("card-of-a-stubborn-bank", 1);
        if (order.isEmpty() || !Settling.await(() -> !shop.charge(order).isMissingNode())) return;
        if (next().cancel(order).status() == 202)
            tell("stuck saga", order, "A bank refuses the refund of a cancelled order once: resume the saga.");
    }

    private void tell(String kind, String id, String text) {
        if (!id.isEmpty()) listener.accept(new Trouble(kind, id, text));
    }

    private String address(String domain) {
        return "customer-" + run + "-" + requests + "@" + domain;
    }

    /** Returns the user's id; empty if the shop refuses. */
    private String register(String address) throws InterruptedException {
        return shop.register(address, NAMES.get(requests % NAMES.size()), nextId())
                .json()
                .path("id")
                .asString("");
    }

    /** Returns the order's id; empty if the shop refuses. */
    private String order(String paymentMethod, int quantity) throws InterruptedException {
        var customer = customers.get(requests % customers.size());
        var product = Shelves.PRODUCTS.get(requests % Shelves.PRODUCTS.size()).id();
        return next().order(
                        customer,
                        product,
                        quantity,
                        paymentMethod,
                        UUID.randomUUID().toString())
                .location()
                .replace("/orders/", "");
    }

    private ShopClient next() {
        return shop.correlatedAs(nextId());
    }

    private String nextId() {
        return CORRELATION + run + "-" + requests++;
    }
}
