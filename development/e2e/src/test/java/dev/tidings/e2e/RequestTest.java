package dev.tidings.e2e;

import static dev.tidings.e2e.Applications.take;
import static dev.tidings.e2e.Pricing.PATIENT;
import static dev.tidings.e2e.Pricing.meanwhile;
import static dev.tidings.e2e.Pricing.resultOf;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.BinaryMode;
import dev.tidings.Command;
import dev.tidings.CommandHandler;
import dev.tidings.CommandType;
import dev.tidings.ConfigurationException;
import dev.tidings.Correlation;
import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.NoReplyException;
import dev.tidings.NotPublishedException;
import dev.tidings.PublishOptions;
import dev.tidings.ReplyType;
import dev.tidings.Requester;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.UnroutableException;
import dev.tidings.e2e.Pricing.AskQuote;
import dev.tidings.e2e.Pricing.Quote;
import dev.tidings.internal.store.MessageHistory;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.monitoring.TidingsListener;
import dev.tidings.testkit.ForwardingBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A requester waits for the reply to its command. */
class RequestTest {

    private static final AskQuote TEA = new AskQuote("tea");
    private static final AskQuote SLOW = new AskQuote("slow");

    // snippet: request-types
    @CommandType("stock.check")
    record CheckStock(String article) implements Command<Stock> {}

    sealed interface Stock {}

    @ReplyType("stock.available")
    record Available(int pieces) implements Stock {}

    @ReplyType("stock.unknown-article")
    record UnknownArticle() implements Stock {}
    // end

    @RegisterExtension
    final Applications applications = new Applications();

    private final InMemoryStore store = InMemoryStore.create();
    private final BlockingQueue<Message<AskQuote>> begun = new LinkedBlockingQueue<>();
    private final BlockingQueue<IncomingMessage> replies = new LinkedBlockingQueue<>();
    private final BlockingQueue<PublishOutcome> sentReplies = new LinkedBlockingQueue<>();
    private final CountDownLatch slowMayEnd = new CountDownLatch(1);

    private Subscription quoting() {
        return Subscription.of(Pricing.QUEUE).answer(AskQuote.class, (message, tx) -> {
            begun.add(message);
            if (message.data().equals(SLOW)) slowMayEnd.await();
            return new Quote(message.data().article(), 250);
        });
    }

    private Tidings owner(Subscription subscription) {
        return applications.start(application -> application
                .store(store)
                .subscribe(subscription)
                .listener(new TidingsListener() {
                    @Override
                    public void published(OutgoingMessage message, PublishOutcome outcome, Duration took) {
                        sentReplies.add(outcome);
                    }
                }));
    }

    private Tidings owner(Backoff retries, CommandHandler<AskQuote, Quote> handler) {
        return owner(Subscription.of(Pricing.QUEUE).retry(retries).answer(AskQuote.class, handler));
    }

    private Tidings caller() {
        return applications.start(application -> application
                .types(AskQuote.class, CheckStock.class)
                .listener(new TidingsListener() {
                    @Override
                    public void delivered(IncomingMessage message) {
                        replies.add(message);
                    }
                }));
    }

    /** Returns a requester whose queue exists, so that a short timeout is spent on the reply alone. */
    private Requester warmRequester() {
        var requester = caller().requester();
        requester.request(TEA, PATIENT);
        begun.clear();
        replies.clear();
        return requester;
    }

    private static int piecesOfTea(Tidings tidings, Duration timeout) {
        // snippet: request
        Stock stock = tidings.requester().request(new CheckStock("tea"), timeout);

        return switch (stock) {
            case Available(var pieces) -> pieces;
            case UnknownArticle() -> 0;
        };
        // end
    }

    @Test
    void a_requester_without_a_store_gets_the_typed_reply() {
        // snippet: request-answer
        var subscription = Subscription.of("stock.checks.queue")
                .answer(
                        CheckStock.class,
                        (message, tx) ->
                                message.data().article().equals("tea") ? new Available(7) : new UnknownArticle());
        // end
        owner(subscription);
        var tidings = caller();
        assertThat(applications.broker().queues()).noneMatch(queue -> queue.startsWith("tidings.replies"));

        assertThat(piecesOfTea(tidings, PATIENT)).isEqualTo(7);
        assertThat(tidings.requester().request(new CheckStock("gold"), PATIENT)).isEqualTo(new UnknownArticle());
    }

    @Test
    void requests_of_one_business_transaction_get_their_own_replies_also_from_a_batch() throws Exception {
        owner(quoting().batched(10).concurrency(1));
        var requester = caller().requester();
        var options = PublishOptions.none().correlation(Correlation.of("order-7"));

        var quotes = IntStream.range(0, 30)
                .mapToObj(i -> meanwhile(() -> requester.request(new AskQuote("article " + i), PATIENT, options)))
                .toList();

        for (int i = 0; i < quotes.size(); i++)
            assertThat(resultOf(quotes.get(i)).article()).isEqualTo("article " + i);
    }

    @Test
    void command_and_reply_carry_the_correlation_and_the_trace() {
        var trace = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
        applications.start(
                application -> application.store(store).recordHistory(true).subscribe(quoting()));

        caller().requester()
                .request(
                        TEA,
                        PATIENT,
                        PublishOptions.none()
                                .correlation(Correlation.of("order-7").traced(trace, null)));

        var command = take(begun);
        var reply = CloudEventsJson.format().decode(take(replies), MessageTypes.of(Quote.class));
        assertThat(command.correlation()).isEqualTo(new Correlation("order-7", command.id(), trace, null));
        assertThat(reply.correlation()).isEqualTo(new Correlation("order-7", reply.id(), trace, null));
        assertThat(reply.causationId()).isEqualTo(command.id());
        await().untilAsserted(() -> assertThat(store.parts().history().find(List.of("order-7"), 10))
                .extracting(MessageHistory.Entry::messageId)
                .contains(command.id(), reply.id()));
    }

    @Test
    void a_reply_carries_the_propagated_extensions_of_its_own_command() {
        applications.start(
                application -> application.store(store).propagate("tenant").subscribe(quoting()));
        var requester = caller().requester();

        requester.request(TEA, PATIENT, PublishOptions.none().extension("tenant", "acme"));
        requester.request(TEA, PATIENT);

        assertThat(replies)
                .extracting(reply -> CloudEventsJson.format()
                        .decode(reply, MessageTypes.of(Quote.class))
                        .extensions()
                        .getOrDefault("tenant", "none"))
                .containsExactly("acme", "none");
    }

    @Test
    void a_reply_address_with_a_misplaced_star_is_refused() {
        for (var address : List.of("", "*.replies", "replies/*"))
            assertThatExceptionOfType(ConfigurationException.class)
                    .isThrownBy(() -> quoting().allowReplyTo(address))
                    .withMessageStartingWith("Invalid reply address");
    }

    @Test
    void a_format_without_binary_mode_replies_in_its_own_form() {
        var json = CloudEventsJson.format();
        var own = (MessageFormat) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {MessageFormat.class}, (self, method, arguments) -> {
                    if (method.isDefault()) return InvocationHandler.invokeDefault(self, method, arguments);
                    var result = method.invoke(json, arguments);
                    return result instanceof MessageFormat.Encoded encoded
                            ? new MessageFormat.Encoded("application/x-own", encoded.body())
                            : result;
                });
        var tidings = applications.start(
                application -> application.format(own).store(store).subscribe(quoting()));

        assertThat(tidings.requester().request(TEA, PATIENT)).isEqualTo(new Quote("tea", 250));
    }

    /** That release parks a command whose return address is no queue of a saga. */
    @Test
    void a_command_has_no_attribute_that_release_9e1fd961_would_refuse() {
        owner(quoting());

        caller().requester().request(TEA, PATIENT);

        assertThat(take(begun).extensions()).isEmpty();
    }

    @Test
    void after_a_timeout_the_command_takes_effect_and_its_late_reply_is_dropped() {
        owner(quoting());
        var requester = warmRequester();

        assertThatExceptionOfType(NoReplyException.class)
                .isThrownBy(() -> requester.request(SLOW, Duration.ofMillis(20)))
                .withMessageContaining("the timeout of 20 ms is over; the command may still take effect");
        slowMayEnd.countDown();

        assertThat(take(replies).properties().correlationId())
                .isEqualTo(take(begun).id());
        assertThat(requester.request(TEA, PATIENT).article()).isEqualTo("tea");
    }

    @Test
    void a_duplicate_reply_answers_no_other_request() {
        applications.start(application -> application
                .broker(new ForwardingBroker(applications.broker().connect()) {
                    @Override
                    public CompletionStage<PublishOutcome> publish(
                            OutgoingMessage message, @Nullable String key, boolean mustRoute) {
                        var unused = super.publish(message, key, mustRoute);
                        return super.publish(message, key, mustRoute);
                    }
                })
                .store(store)
                .subscribe(quoting()));
        var requester = caller().requester();

        for (var article : new String[] {"tea", "milk", "sugar"})
            assertThat(requester.request(new AskQuote(article), PATIENT).article())
                    .isEqualTo(article);

        await().until(() -> replies.size() == 6);
    }

    @Test
    void a_request_with_the_id_of_an_answered_one_has_no_second_effect_and_no_reply() {
        owner(quoting().concurrency(1));
        var requester = caller().requester();
        var same = PublishOptions.none().id("quote-1");
        requester.request(TEA, PATIENT, same);

        assertThatExceptionOfType(NoReplyException.class)
                .isThrownBy(() -> requester.request(TEA, Duration.ofMillis(20), same));

        requester.request(new AskQuote("milk"), PATIENT);
        assertThat(begun).extracting(message -> message.data().article()).containsExactly("tea", "milk");
    }

    @Test
    void a_second_request_with_the_id_of_a_waiting_one_is_refused() throws Exception {
        owner(quoting());
        var requester = caller().requester();
        var same = PublishOptions.none().id("quote-1");
        var first = meanwhile(() -> requester.request(SLOW, PATIENT, same));
        take(begun);

        assertThatIllegalArgumentException().isThrownBy(() -> requester.request(SLOW, PATIENT, same));

        slowMayEnd.countDown();
        assertThat(resultOf(first).article()).isEqualTo("slow");
    }

    @Test
    void a_command_without_an_owner_fails_before_its_timeout() {
        assertThatExceptionOfType(UnroutableException.class)
                .isThrownBy(() -> caller().requester().request(TEA, PATIENT))
                .withMessageContaining("start the service that handles it first");
    }

    @Test
    void only_the_attempt_that_commits_replies_also_after_a_stored_retry() {
        var attempts = new AtomicInteger();
        owner(Subscription.of(Pricing.QUEUE)
                .retry(Backoff.fixed(Duration.ofMillis(1)))
                .answer(AskQuote.class, (message, tx) -> new Quote("tea", attempts.incrementAndGet()))
                .around(handler -> failingAfter(handler, attempts)));

        assertThat(caller().requester().request(TEA, PATIENT).cents()).isEqualTo(2);
        assertThat(replies).hasSize(1);
    }

    /** Rolls the first attempt back after the handler has returned its reply. */
    private static <T> MessageHandler<T> failingAfter(MessageHandler<T> handler, AtomicInteger attempts) {
        return (message, tx) -> {
            handler.on(message, tx);
            if (attempts.get() == 1) throw new IllegalStateException("the commit fails");
        };
    }

    @Test
    void a_failing_handler_sends_no_reply_and_its_command_is_a_dead_letter() {
        owner(Backoff.none(), (message, tx) -> {
            if (message.data().equals(TEA)) return new Quote("tea", 250);
            throw new IllegalStateException("no price list");
        });
        var requester = warmRequester();

        assertThatExceptionOfType(NoReplyException.class)
                .isThrownBy(() -> requester.request(new AskQuote("gold"), Duration.ofMillis(20)));

        await().until(() -> store.parts().backlogs().stream()
                .anyMatch(backlog -> backlog.name().equals(Pricing.QUEUE) && backlog.count() == 1));
        assertThat(replies).isEmpty();
    }

    @Test
    void a_close_ends_the_wait_and_the_reply_leaves_the_outbox() {
        owner(quoting());
        var caller = caller();
        var quote = meanwhile(() -> caller.requester().request(SLOW, PATIENT));
        take(begun);

        caller.close();

        assertThatExceptionOfType(NoReplyException.class)
                .isThrownBy(() -> resultOf(quote))
                .withMessageContaining("Tidings was closed");
        slowMayEnd.countDown();
        assertThat(take(sentReplies)).isInstanceOf(PublishOutcome.Unroutable.class);
        await().until(() -> store.parts().outboxView().waiting(1) == 0);
        assertThat(store.parts().outboxView().status().held()).isEmpty();
        assertThatExceptionOfType(NotPublishedException.class)
                .isThrownBy(() -> caller.requester().request(TEA, PATIENT));
    }

    @Test
    void requests_go_on_after_the_subscriptions_have_stopped() {
        owner(quoting());
        var caller = caller();

        caller.stopConsuming();

        assertThat(caller.requester().request(TEA, PATIENT).cents()).isEqualTo(250);
    }

    @Test
    void a_lost_connection_ends_the_wait_and_the_next_request_has_a_new_queue() {
        owner(quoting());
        var requester = caller().requester();
        var quote = meanwhile(() -> requester.request(SLOW, PATIENT));
        take(begun);

        applications.broker().dropConnections();

        assertThatExceptionOfType(NoReplyException.class)
                .isThrownBy(() -> resultOf(quote))
                .withMessageContaining("the connection to the broker was lost");
        slowMayEnd.countDown();
        assertThat(requester.request(TEA, PATIENT).article()).isEqualTo("tea");
    }

    @Test
    void without_the_broker_a_request_is_not_sent() {
        owner(quoting());
        var requester = caller().requester();
        applications.broker().stop();

        assertThatExceptionOfType(NotPublishedException.class)
                .isThrownBy(() -> requester.request(TEA, Duration.ofMillis(20)));
    }

    @Test
    void an_interrupt_ends_the_wait_and_stays_set() throws Exception {
        owner(quoting());
        var requester = caller().requester();
        var thread = new CompletableFuture<Thread>();
        var isInterrupted = meanwhile(() -> {
            thread.complete(Thread.currentThread());
            return catchThrowable(() -> requester.request(SLOW, PATIENT)) instanceof NoReplyException
                    && Thread.interrupted();
        });
        take(begun);

        thread.join().interrupt();

        assertThat(resultOf(isInterrupted)).isTrue();
        slowMayEnd.countDown();
    }

    @Test
    void a_request_in_a_transaction_or_a_handler_is_refused() {
        var requester = new CompletableFuture<Requester>();
        var refusals = new LinkedBlockingQueue<Throwable>();
        var asking = Subscription.of(Applications.QUEUE)
                .timeout(PATIENT) // the handler runs on another thread
                .on(
                        UserCreated.class,
                        (message, tx) -> refusals.add(requireNonNull(
                                catchThrowable(() -> requester.join().request(TEA, PATIENT)))));
        var tidings = applications.start(
                application -> application.store(store).subscribe(quoting()).subscribe(asking));
        requester.complete(tidings.requester());

        assertThatIllegalStateException()
                .isThrownBy(
                        () -> tidings.inTransaction(tx -> tidings.requester().request(TEA, PATIENT)))
                .withMessageContaining("this thread is in a transaction or a handler");
        tidings.publisher().publish(new UserCreated("ada", "ada@example.org"));

        assertThat(take(refusals)).isInstanceOf(IllegalStateException.class);
        assertThat(begun).isEmpty();
        assertThat(tidings.requester().request(TEA, PATIENT).cents()).isEqualTo(250);
    }

    @CommandType("pricing.ask-quote")
    record AskInWords(String article) implements Command<QuoteInWords> {}

    @ReplyType("pricing.quote-in-words")
    record QuoteInWords(String price) {}

    @Test
    void a_reply_of_an_unknown_type_says_that_the_owner_has_replied() {
        owner(Subscription.of(Pricing.QUEUE).answer(AskInWords.class, (message, tx) -> new QuoteInWords("dear")));

        assertThatExceptionOfType(NoReplyException.class)
                .isThrownBy(() -> caller().requester().request(TEA, PATIENT))
                .withMessageContainingAll("its owner has replied, but the reply cannot be read", "quote-in-words");
    }

    @CommandType("pricing.ask-quote")
    @BinaryMode
    record Reserve(String article) implements Command<Reserved> {}

    @ReplyType("pricing.reserved")
    record Reserved() {}

    @Test
    void a_reply_in_binary_mode_is_not_taken_for_another_type() {
        owner(Subscription.of(Pricing.QUEUE).answer(AskInWords.class, (message, tx) -> new QuoteInWords("sold out")));
        var requester = applications
                .start(application -> application.types(Reserve.class))
                .requester();

        assertThatExceptionOfType(NoReplyException.class)
                .isThrownBy(() -> requester.request(new Reserve("tea"), PATIENT))
                .withMessageContaining("quote-in-words");
    }

    @Test
    void a_timeout_must_be_positive_and_bounded() {
        var requester = caller().requester();

        assertThatIllegalArgumentException().isThrownBy(() -> requester.request(TEA, Duration.ZERO));
        assertThatIllegalArgumentException().isThrownBy(() -> requester.request(TEA, Duration.ofDays(2)));
    }
}
