package dev.tidings.torture.bank;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.tidings.Message;
import dev.tidings.PublishOptions;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.torture.ledger.Hop;
import dev.tidings.torture.ledger.Transfer;
import dev.tidings.torture.ledger.Trouble;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;

/**
 * A process that accepts transfers over HTTP. It answers 200 after the commit and 409 for a refusal. After any other
 * answer, the outcome is unknown.
 */
public final class Producer {

    /** Schema for the tables of the application and of Tidings. */
    public static final String ROLE = "producer";

    private static final Duration UNTIL_REMINDED = Duration.ofSeconds(1);

    /** A request to this path publishes the last events again, with their ids. The answer is their number. */
    public static final String REPEAT = "/repeat";

    /** A request to this path appends an {@link Obstacle}. Its body is the account, the id and the kind. */
    public static final String OBSTRUCT = "/obstruct";

    private static final int MOST_REPEATED = 100;

    private final Tidings tidings;
    private final Deque<Message<TransferAccepted>> committed = new ArrayDeque<>(); // guarded by itself

    private Producer(Tidings tidings) {
        this.tidings = tidings;
    }

    public static void main(String[] words) throws IOException {
        var settings = WorkerSettings.parse(words);
        var forCounting = settings.pool();
        forCounting.setMaximumPoolSize(1);
        var builder = settings.tidings(settings.pool(), ROLE)
                .types(TransferAccepted.class, TransferNoted.class, TransferReminder.class, Obstacle.class)
                .project(new Statements(forCounting).projection());
        if (settings.hasQueuesInPostgres())
            for (var subscription : Screening.subscriptions()) builder.subscribe(subscription);
        var tidings = builder.build();
        Runtime.getRuntime().addShutdownHook(new Thread(tidings::close));
        tidings.start();
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), settings.port()), 512);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        var producer = new Producer(tidings);
        server.createContext("/", producer::answer);
        server.createContext(REPEAT, producer::repeat);
        server.createContext(OBSTRUCT, producer::obstruct);
        server.start();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            var transfer = Transfer.parse(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            int code;
            String text;
            try {
                var accepted = tidings.callInTransaction(tx -> {
                    return accept(tx, transfer);
                });
                accepted.ifPresent(this::remember);
                code = accepted.isPresent() ? 200 : 409;
                text = code == 200 ? "accepted" : "too much";
            } catch (RuntimeException e) {
                code = 503;
                text = e.toString();
            }
            respond(exchange, code, text);
        }
    }

    private static void respond(HttpExchange exchange, int code, String text) throws IOException {
        var body = text.getBytes(UTF_8);
        exchange.sendResponseHeaders(code, body.length);
        exchange.getResponseBody().write(body);
    }

    private void remember(Message<TransferAccepted> accepted) {
        if (accepted.data().trouble().isGivenUp()) return; // a copy would become another dead letter
        synchronized (committed) {
            committed.addLast(accepted);
            if (committed.size() > MOST_REPEATED) committed.removeFirst();
        }
    }

    /** The copies have a new time. */
    private void repeat(HttpExchange exchange) throws IOException {
        List<Message<TransferAccepted>> last;
        synchronized (committed) {
            last = List.copyOf(committed);
        }
        try (exchange) {
            tidings.inTransaction(tx -> {
                for (var accepted : last) {
                    var data = accepted.data();
                    tx.publish(data, PublishOptions.none().id(accepted.id()));
                    if (data.trouble() == Trouble.REMINDED)
                        tx.publish(noteOf(data), PublishOptions.none().id(data.id()));
                }
            });
            respond(exchange, 200, String.valueOf(last.size()));
        }
    }

    private void obstruct(HttpExchange exchange) throws IOException {
        try (exchange) {
            var words = new String(exchange.getRequestBody().readAllBytes(), UTF_8).split(" ", -1);
            var events = Statements.eventsOf(new Obstacle(words[1], Obstacle.Kind.valueOf(words[2])));
            tidings.inTransaction(
                    tx -> tidings.events().append(tx, Statements.streamOf(words[0]), ExpectedVersion.any(), events));
            respond(exchange, 200, "appended");
        }
    }

    private Optional<Message<TransferAccepted>> accept(Transaction tx, Transfer transfer) throws SQLException {
        var connection = tx.connection();
        if (!Books.move(connection, transfer.from(), -transfer.amount())) return Optional.empty();
        long version = Books.nextVersion(connection, Hop.ACCEPTED, transfer.from());
        Books.effect(
                connection,
                Hop.ACCEPTED,
                new Books.Entry(transfer.id(), transfer.from(), version, transfer.amount()),
                version);
        var accepted = tx.publish(new TransferAccepted(
                transfer.id(), transfer.from(), transfer.to(), transfer.amount(), version, transfer.trouble()));
        tidings.events()
                .append(tx, Statements.streamOf(transfer.from()), ExpectedVersion.any(), List.of(accepted.data()));
        if (transfer.trouble() == Trouble.REMINDED) remind(tx, accepted);
        return Optional.of(accepted);
    }

    private static TransferNoted noteOf(TransferAccepted data) {
        return new TransferNoted(data.id(), data.from(), data.amount(), data.sequence(), Hop.NOTED_BEFORE);
    }

    private static void remind(Transaction tx, Message<TransferAccepted> accepted) {
        var data = accepted.data();
        tx.publish(noteOf(data), PublishOptions.none().id(data.id()).time(accepted.time()));
        tx.schedule(UNTIL_REMINDED, new TransferReminder(data.id(), data.from(), data.amount(), data.sequence()));
    }
}
