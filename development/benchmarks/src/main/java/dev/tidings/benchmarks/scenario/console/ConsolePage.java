package dev.tidings.benchmarks.scenario.console;

import static dev.tidings.benchmarks.scenario.console.TroubledServices.id;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * A page of the console on the rows of {@link TroubledServices}.
 *
 * @param proof a text that the page has only together with its data
 * @param tabs how many of the open tabs show it
 */
record ConsolePage(String name, String address, String proof, int tabs) {

    static final ConsolePage OVERVIEW = new ConsolePage("overview", "", "shipping.placed", 5);

    private ConsolePage(String name, String address, String proof) {
        this(name, address, proof, 0);
    }

    /** A deep page begins in the middle of the largest service's rows. */
    static List<ConsolePage> all(TroubledServices rows) {
        long unit = rows.unit();
        return Stream.of(
                        sampled(),
                        failed(unit),
                        messages(unit),
                        found(unit),
                        trends(),
                        sagas(unit),
                        events(unit),
                        activity(unit))
                .flatMap(List::stream)
                .toList();
    }

    private static List<ConsolePage> sampled() {
        return List.of(
                OVERVIEW,
                new ConsolePage("flow", "flow", "shipping.placed", 3),
                new ConsolePage("flow, a queue", "flow/queue?service=orders&queue=orders.placed", "order.placed", 1),
                new ConsolePage("contracts", "contracts", "order.returned", 1));
    }

    private static List<ConsolePage> failed(long unit) {
        var deepScheduled = Instant.now().plus(Duration.ofDays(1)).plusSeconds(2 * unit) + "_0";
        return List.of(
                new ConsolePage("dead letters", "failed", "failed/shipping/"),
                new ConsolePage("dead letters, deep", "failed?service=orders&before=" + 15 * unit, "failed/orders/"),
                new ConsolePage("dead letters, a queue", "failed?queue=orders.packed", "failed/orders/"),
                new ConsolePage("dead letters, a cause", "failed?exception=OutOfStockException", "failed/shipping/"),
                new ConsolePage("dead letters, rare subject", "failed?subject=order-1", "order-1"),
                new ConsolePage("a dead letter", "failed/orders/1", "OrderHandler.java"),
                new ConsolePage("discarded", "failed/discarded", "a test order"),
                new ConsolePage("retries", "failed/retries", "shipping.placed"),
                new ConsolePage("retries, deep", "failed/retries?service=orders&after=" + 15 * unit, "orders.placed"),
                new ConsolePage("retries, a queue", "failed/retries?queue=orders.paid", "was refused"),
                new ConsolePage("scheduled", "failed/scheduled", "order.reminded"),
                new ConsolePage(
                        "scheduled, deep", "failed/scheduled?service=orders&after=" + deepScheduled, "order.reminded"),
                new ConsolePage("outbox", "failed/outbox", "no queue is bound"),
                new ConsolePage("outbox, deep", "failed/outbox?service=orders&after=10-10", "no queue is bound"));
    }

    private static List<ConsolePage> messages(long unit) {
        return List.of(
                new ConsolePage("search, a message", "message?id=" + id(3, unit), "order.packed"),
                new ConsolePage("search, a correlation", "message?id=" + id(0, unit), "order.packed"),
                new ConsolePage("search, a subject", "message?id=order-" + unit, "order.packed"),
                new ConsolePage("search, a dead letter", "message?id=" + id(1, 15 * unit), "was refused"),
                new ConsolePage("search, nothing", "message?id=unknown-id", "unknown-id"));
    }

    private static List<ConsolePage> found(long unit) {
        var find = "message/find?list=true&text=";
        return List.of(
                new ConsolePage("find, the start of an id", find + id(3, unit).substring(0, 35), "in the history"),
                new ConsolePage("find, an error", find + "was+refused", "failed/orders/"),
                new ConsolePage("find, a body", find + "xxxx", "failed/orders/"),
                new ConsolePage("find, nothing", find + "ada%40example.org", "Nothing found"));
    }

    private static List<ConsolePage> trends() {
        return List.of(
                new ConsolePage("trends", "trends", "The peak was"),
                new ConsolePage("trends, a week", "trends?period=week", "The peak was"),
                new ConsolePage(
                        "trends, a queue", "trends?period=day&service=orders&queue=orders.paid", "The peak was"));
    }

    private static List<ConsolePage> sagas(long unit) {
        var deep = "sagas?service=orders&status=completed&after=" + id(6, 5 * unit);
        return List.of(
                new ConsolePage("sagas", "sagas", "the refund was refused", 2),
                new ConsolePage("sagas, stuck", "sagas?status=stuck", "sagas/shipping/", 1),
                new ConsolePage("sagas, running of a name", "sagas?status=running&name=refund", "sagas/orders/"),
                new ConsolePage("sagas, failing", "sagas?status=failing", "sagas/shipping/"),
                new ConsolePage("sagas, deep", deep, "sagas/orders/"),
                new ConsolePage("a saga", "sagas/orders/" + id(6, 98), "the refund was refused", 1));
    }

    private static List<ConsolePage> events(long unit) {
        return List.of(
                new ConsolePage("events", "events", "invoice", 2),
                new ConsolePage("events, deep", "events?service=orders&after=order/order-" + unit, "events/stream?"),
                new ConsolePage("events, a prefix", "events?prefix=order-12", "events/stream?"),
                new ConsolePage("a projection", "events/projection?service=orders&name=totals", "division by zero", 1),
                new ConsolePage("a stream", "events/stream?service=orders&type=order&id=order-4", "order.changed-7"));
    }

    private static List<ConsolePage> activity(long unit) {
        var deep = Instant.now().minus(Duration.ofDays(150)) + "~0~orders";
        return List.of(
                new ConsolePage("activity", "activity", "the cause is fixed", 3),
                new ConsolePage("activity, deep", "activity?after=" + deep, "the cause is fixed"),
                new ConsolePage("activity, a person", "activity?who=operator-7", "the cause is fixed"),
                new ConsolePage("activity, a text", "activity?about=message+" + 5 * unit, "the cause is fixed"));
    }
}
