package dev.tidings.e2e;

import static dev.tidings.e2e.Applications.QUEUE;
import static dev.tidings.e2e.Applications.take;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.tidings.Correlation;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** The log lines of a handler contain the ids of its message. Later lines of the same thread do not. */
class LogLinesTest {

    private static final Logger HANDLER = (Logger) LoggerFactory.getLogger("a handler of " + LogLinesTest.class);

    /** Tidings logs the result of a message here, on the handler's thread. */
    private static final Logger OUTCOME = (Logger) LoggerFactory.getLogger(Subscription.class);

    @RegisterExtension
    final Applications applications = new Applications();

    private final Lines inside = new Lines();
    private final Lines after = new Lines();

    @BeforeEach
    void listen() {
        inside.listenTo(HANDLER);
        after.listenTo(OUTCOME);
    }

    @AfterEach
    void leave() {
        inside.leave(HANDLER);
        after.leave(OUTCOME);
    }

    @Test
    void only_the_log_lines_of_a_handler_contain_ids() {
        var tidings = applications.start(application -> application
                .subscribe(Subscription.of(QUEUE)
                        .on(
                                UserCreated.class,
                                (message, tx) ->
                                        tx.publish(new EmailSent(message.data().userId()))))
                .subscribe(Subscription.of("sent.queue")
                        .on(
                                EmailSent.class,
                                (message, tx) -> HANDLER.info("said by the handler of {}", message.id()))));

        var cause = tidings.publisher()
                .publish(
                        new UserCreated("u1", "ada@example.org"),
                        PublishOptions.none()
                                .correlation(Correlation.of("from-http")
                                        .traced("00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01", null)));

        var line = take(inside.all);
        assertThat(line.getMDCPropertyMap())
                .containsOnly(
                        entry("messageId", idIn(line)),
                        entry("messageType", "email.sent"),
                        entry("correlationId", "from-http"),
                        entry("causationId", cause.id()),
                        entry("traceId", "0af7651916cd43dd8448eb211c80319c"),
                        entry("spanId", "b7ad6b7169203331"));
        assertThat(take(after.all)).satisfies(LogLinesTest::isOfNoMessage);
        assertThat(take(after.all)).satisfies(LogLinesTest::isOfNoMessage);
    }

    @Test
    void a_missing_cause_or_trace_is_not_logged() {
        var tidings = applications.start(this::handlerThatLogs);

        var published = tidings.publisher().publish(new UserCreated("u1", "ada@example.org"));

        assertThat(take(inside.all).getMDCPropertyMap())
                .isEqualTo(Map.of(
                        "messageId",
                        published.id(),
                        "messageType",
                        "user.created",
                        "correlationId",
                        published.correlationId()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "00-0af7651916cd43dd8448eb211c80319\\n-b7ad6b7169203331-01",
                "00-forged line of a log or another-b7ad6b716920333-01-x",
                "00-0AF7651916CD43DD8448EB211C80319C-B7AD6B7169203331-01",
                "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-zz"
            })
    void an_invalid_trace_context_is_not_logged(String traceparent) {
        applications.start(this::handlerThatLogs);

        applications.publishRaw("""
                {"specversion":"1.0","id":"1","source":"urn:foreign","type":"user.created","traceparent":"%s",\
                "data":{"userId":"u1","email":"ada@example.org"}}""".formatted(traceparent).getBytes(UTF_8));

        assertThat(take(inside.all).getMDCPropertyMap())
                .containsEntry("messageId", "1")
                .doesNotContainKeys("traceId", "spanId");
    }

    @Test
    void the_log_has_the_stack_of_a_failed_broadcast_because_no_dead_letter_does() {
        var tidings = applications.start(application -> application.subscribe(
                Subscription.of(QUEUE).broadcast(() -> {}).on(UserCreated.class, (message, tx) -> {
                    throw new IllegalStateException("no cache\nERROR forged");
                })));
        assertThat(take(after.all).getFormattedMessage()).startsWith("broadcast begins");

        tidings.publisher().publish(new UserCreated("u1", "ada@example.org"));

        assertThat(take(after.all).getFormattedMessage())
                .contains("IllegalStateException", "at " + LogLinesTest.class.getName());
        assertThat(take(after.all).getFormattedMessage())
                .contains("broadcast message dropped", "no cache")
                .doesNotContain("\nERROR");
    }

    private Tidings.Builder handlerThatLogs(Tidings.Builder application) {
        return application.subscribe(Subscription.of(QUEUE)
                .on(UserCreated.class, (message, tx) -> HANDLER.info("said by the handler of {}", message.id())));
    }

    private static String idIn(ILoggingEvent line) {
        return String.valueOf(line.getArgumentArray()[0]);
    }

    private static void isOfNoMessage(ILoggingEvent line) {
        assertThat(line.getFormattedMessage()).startsWith("handled ");
        assertThat(line.getMDCPropertyMap()).isEmpty();
    }

    private static final class Lines extends AppenderBase<ILoggingEvent> {

        private final LinkedBlockingQueue<ILoggingEvent> all = new LinkedBlockingQueue<>();

        void listenTo(Logger logger) {
            setContext(logger.getLoggerContext());
            start();
            logger.addAppender(this);
            logger.setLevel(Level.DEBUG);
            logger.setAdditive(false);
        }

        void leave(Logger logger) {
            logger.detachAppender(this);
            logger.setLevel(null);
            logger.setAdditive(true);
        }

        @Override
        protected void append(ILoggingEvent line) {
            line.prepareForDeferredProcessing(); // copies the context of the thread before it changes
            all.add(line);
        }
    }
}
