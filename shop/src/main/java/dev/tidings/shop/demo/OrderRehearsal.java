package dev.tidings.shop.demo;

import dev.tidings.shop.demo.Screen.Check;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Places one order for each possible end, then checks payments, stock and mails. */
final class OrderRehearsal implements Rehearsal.Act {

    private static final int TEA = 1_000;
    private static final int MUGS = 1;
    private static final long TEA_PRICE = 1290;

    private final Rehearsal.Stage stage;
    private final String tea;
    private final String mug;
    private final String customerEmail;
    private final Map<Case, String> orders = new LinkedHashMap<>();
    private String customer = "";

    OrderRehearsal(Rehearsal.Stage stage) {
        this.stage = stage;
        this.tea = "tea-" + stage.run();
        this.mug = "mug-" + stage.run();
        this.customerEmail = "customer." + stage.run() + "@example.org";
    }

    /** An order and its expected end. */
    private enum Case {
        SUCCEEDS("2 packs of tea", "CONFIRMED", 2, "card"),
        LACKS_STOCK("5 mugs, but only 1 in stock", "REJECTED", 5, "card"),
        REVIEWED("800 packs of tea, with a review", "CONFIRMED", 800, "card"),
        DECLINED("card declined", "REJECTED", 1, "card-declined"),
        RECOVERS("bank answers the second request", "CONFIRMED", 1, "card-of-a-slow-bank"),
        CANCELLED("cancelled during the payment", "CANCELLED", 1, "card-of-a-slow-bank");

        private final String label;
        private final String end;
        private final int quantity;
        private final String paymentMethod;

        Case(String label, String end, int quantity, String paymentMethod) {
            this.label = label;
            this.end = end;
            this.quantity = quantity;
            this.paymentMethod = paymentMethod;
        }

        boolean isConfirmed() {
            return end.equals("CONFIRMED");
        }
    }

    @Override
    public List<Check> perform() throws InterruptedException {
        var checks = new ArrayList<Check>();
        var correlation = "once-" + stage.run() + "-customer";
        customer = stage.shop()
                .register(customerEmail, "Mary Somerville", correlation)
                .json()
                .path("id")
                .asString("");
        checks.add(stock(tea, TEA, TEA_PRICE, TEA - 2));
        checks.add(stock(mug, MUGS, 990, 0));
        for (var each : Case.values()) checks.add(place(each));
        checks.add(placeAgain(Case.SUCCEEDS));
        checks.add(cancel());
        checks.add(approve());
        return checks;
    }

    private Check stock(String product, int quantity, long price, int lowAt) throws InterruptedException {
        int status = stage.shop().stock(product, quantity, price, lowAt).status();
        return new Check("PUT /products/" + product + "/stock: 200", String.valueOf(status), status == 200);
    }

    private Check place(Case each) throws InterruptedException {
        var answer = send(each);
        orders.put(each, answer.location().replace("/orders/", ""));
        return new Check(
                "POST /orders, " + each.label + ": 202",
                answer.status() + " " + answer.location(),
                answer.status() == 202 && answer.location().startsWith("/orders/"));
    }

    private Check placeAgain(Case each) throws InterruptedException {
        var answer = send(each);
        return new Check(
                "POST /orders with the same Idempotency-Key: same order",
                answer.location(),
                answer.location().equals("/orders/" + orders.get(each)));
    }

    private ShopClient.Answer send(Case each) throws InterruptedException {
        var product = each == Case.LACKS_STOCK ? mug : tea;
        var key = stage.run() + "-" + each;
        return stage.shop().order(customer, product, each.quantity, each.paymentMethod, key);
    }

    /** Cancels the order while the slow bank delays its payment. */
    private Check cancel() throws InterruptedException {
        var order = id(Case.CANCELLED);
        awaitStep(order, "payment");
        int status = stage.shop().cancel(order).status();
        return new Check("POST /orders/…/cancellation: 202", String.valueOf(status), status == 202);
    }

    private Check approve() throws InterruptedException {
        var order = id(Case.REVIEWED);
        awaitStep(order, "review");
        int status = stage.shop().approve(order).status();
        return new Check("POST /orders/…/review: 202", String.valueOf(status), status == 202);
    }

    private void awaitStep(String order, String step) throws InterruptedException {
        Settling.await(() -> stage.shop()
                .order(order)
                .path("steps")
                .findValuesAsString("name")
                .contains(step));
    }

    private String id(Case each) {
        return orders.getOrDefault(each, "");
    }

    @Override
    public boolean isSettled() throws InterruptedException {
        for (var each : Case.values()) if (!stateOf(each).equals(each.end)) return false;
        return mailsToCustomer() >= Case.values().length + 1 && alerts() >= 1 && listed().holds();
    }

    private String stateOf(Case each) throws InterruptedException {
        return stage.shop().order(id(each)).path("state").asString("");
    }

    @Override
    public List<Check> compare() throws InterruptedException {
        var checks = new ArrayList<Check>();
        for (var each : Case.values()) checks.add(compare(each));
        int sold = 0;
        for (var each : Case.values()) if (each.isConfirmed()) sold += each.quantity;
        checks.add(listed());
        checks.add(told(Case.CANCELLED, "order.placed, order.cancellation-requested, order.rejected"));
        checks.add(left(tea, TEA - sold));
        checks.add(left(mug, MUGS));
        checks.add(charged(sold * TEA_PRICE));
        int attempts = stage.shop().charge(id(Case.RECOVERS)).path("attempts").asInt(0);
        checks.add(new Check("the slow bank was asked twice and charged once", attempts + " requests", attempts >= 2));
        int mails = mailsToCustomer();
        checks.add(new Check(
                "a welcome mail, and one mail for each order", mails + " mails", mails == Case.values().length + 1));
        checks.add(new Check("one low-stock alert for tea", alerts() + " alerts", alerts() == 1));
        return checks;
    }

    private Check compare(Case each) throws InterruptedException {
        var order = stage.shop().order(id(each));
        var state = order.path("state").asString("");
        return new Check(
                "order, " + each.label + ": " + each.end,
                state + " " + order.path("reason").asString(""),
                state.equals(each.end));
    }

    private Check listed() throws InterruptedException {
        var expected = Stream.of(Case.values()).map(each -> each.end).toList().reversed();
        var states = stage.shop().ordersOf(customer).findValuesAsString("state");
        return new Check(
                "GET /orders?customer=…: all " + expected.size() + ", newest first",
                String.join(", ", states),
                states.equals(expected));
    }

    private Check told(Case each, String expected) throws InterruptedException {
        var types = String.join(", ", stage.shop().history(id(each)).findValuesAsString("type"));
        return new Check("GET /orders/…/history, " + each.label, types, types.equals(expected));
    }

    private Check left(String product, int expected) throws InterruptedException {
        var found = stage.shop().product(product);
        int onHand = found.path("onHand").asInt(-1);
        int reserved = found.path("reserved").asInt(-1);
        return new Check(
                "stock of " + product + ": " + expected + ", none reserved",
                onHand + " on hand, " + reserved + " reserved",
                onHand == expected && reserved == 0);
    }

    private Check charged(long expected) throws InterruptedException {
        long charged = 0;
        for (var order : orders.values()) {
            var entry = stage.shop().charge(order);
            if (entry.path("state").asString("").equals("CHARGED"))
                charged += entry.path("amount").asLong(0);
        }
        return new Check(
                "the gateway charged " + expected + " cents in total", charged + " cents", charged == expected);
    }

    private int mailsToCustomer() {
        return (int) stage.mailbox().mails().stream()
                .filter(mail -> mail.recipient().equals(customerEmail))
                .count();
    }

    private int alerts() {
        return (int) stage.seen("inventory.low").stream()
                .filter(event -> event.data().path("productId").asString("").equals(tea))
                .filter(event -> stage.mailbox().mails().stream()
                        .anyMatch(mail -> mail.messageId().startsWith("<" + event.id() + "@")))
                .count();
    }
}
