package dev.tidings.benchmarks.service;

import dev.tidings.benchmarks.service.SpringStack.Made;
import java.util.Map;
import java.util.UUID;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Import;
import org.springframework.modulith.events.ApplicationModuleListener;
import org.springframework.transaction.annotation.Transactional;

/** One application whose events pass through Spring Modulith's JDBC registry, without a broker. */
@EnableAutoConfiguration
@Import({SpringStack.Json.class, WithModulith.Listening.class})
class WithModulith implements Deposits {

    /** The registry of {@link SpringStack#PUBLISHING}. Each writer and each listener has a connection. */
    static final Map<String, String> SETTINGS = Map.of(
            "spring.modulith.events.completion-mode", "delete",
            "spring.modulith.events.jdbc.use-legacy-structure", "true",
            "spring.modulith.events.republish-outstanding-events-on-restart", "true",
            "spring.modulith.events.externalization.enabled", "false",
            "spring.task.execution.pool.core-size", "16");

    private final Books books;
    private final ApplicationEventPublisher events;

    WithModulith(Books books, ApplicationEventPublisher events) {
        this.books = books;
        this.events = events;
    }

    @Override
    @Transactional
    public void make(UUID account, long dueAt, Variant variant) {
        books.send(account);
        events.publishEvent(new Made(UUID.randomUUID(), account, dueAt, SpringStack.FILLER));
    }

    static class Listening {

        private final Books books;

        Listening(Books books) {
            this.books = books;
        }

        @ApplicationModuleListener
        public void on(Made deposit) {
            books.receive(deposit.account(), deposit.dueAt());
        }
    }
}
