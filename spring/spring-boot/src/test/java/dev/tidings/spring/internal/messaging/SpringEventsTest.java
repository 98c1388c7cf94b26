package dev.tidings.spring.internal.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventClass;
import dev.tidings.Publisher;
import dev.tidings.Tidings;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Harbour;
import dev.tidings.spring.Subscribe;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/** With {@code tidings.spring-events}, a declared event of Spring goes through the outbox. */
@Tag("faults")
class SpringEventsTest {

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    record Local(ApplicationEventPublisher events) {

        @EventListener
        void on(LogWritten written) {
            if (written.entry().equals("first")) events.publishEvent(new LogWritten("by a listener"));
        }
    }

    record PassingOn(ApplicationEventPublisher events) {

        @Subscribe(queue = "passing.queue")
        void on(LogWritten written) {
            events.publishEvent(written);
            if (written.entry().equals("first")) events.publishEvent(new LogWritten("last"));
        }
    }

    private ApplicationContextRunner application() {
        return database.under(harbour.application(), 5).withPropertyValues("tidings.spring-events=true");
    }

    private static void inTransaction(ApplicationContext context, Consumer<TransactionStatus> work) {
        context.getBean(TransactionTemplate.class).executeWithoutResult(work);
    }

    @Test
    void events_commit_and_roll_back_with_the_transaction_and_local_listeners_run() {
        application().withBean(Local.class).run(context -> {
            inTransaction(context, status -> {
                context.publishEvent(new LogWritten("rolled back"));
                status.setRollbackOnly();
            });
            inTransaction(context, status -> {
                context.publishEvent("not declared");
                context.publishEvent(new LogWritten("first"));
            });

            assertThat(harbour.entriesAfterAll(database)).containsExactlyInAnyOrder("first", "by a listener");
        });
    }

    @Test
    void nothing_is_published_without_the_setting() {
        database.under(harbour.application(), 5).run(context -> {
            inTransaction(context, status -> context.publishEvent(new LogWritten("local")));

            assertThat(harbour.entriesAfterAll(database)).isEmpty();
        });
    }

    @Test
    void an_event_of_a_child_context_is_stored_once_although_listeners_have_an_executor() {
        var multicaster = new SimpleApplicationEventMulticaster();
        multicaster.setTaskExecutor(Thread::startVirtualThread);
        application()
                .withBean("applicationEventMulticaster", SimpleApplicationEventMulticaster.class, () -> multicaster)
                .run(parent -> harbour.application().withParent(parent).run(child -> {
                    inTransaction(child, status -> child.publishEvent(new LogWritten("once")));

                    assertThat(harbour.entriesAfterAll(database)).containsExactly("once");
                }));
    }

    @Test
    void a_handler_passes_its_event_to_local_listeners_without_publishing_it_again() {
        application().withBean(PassingOn.class).run(context -> {
            harbour.publish(new LogWritten("first"));

            await().until(() -> harbour.entries().contains("last"));
            harbour.awaitEmpty("passing.queue");
            assertThat(harbour.entriesAfterAll(database)).containsExactly("first", "last");
        });
    }

    @Test
    void an_event_is_refused_without_a_transaction_and_if_it_takes_both_ways() {
        application().run(context -> {
            var event = new LogWritten("twice");
            List<Runnable> ways = List.of(
                    () -> context.publishEvent(event),
                    () -> context.getBean(Publisher.class).publish(event));

            assertThatThrownBy(() -> context.publishEvent(event)).hasMessageContaining("@Transactional");
            for (var order : List.of(ways, ways.reversed()))
                assertThatThrownBy(() -> inTransaction(context, status -> order.forEach(Runnable::run)))
                        .hasMessageContaining("Remove the call of the Publisher");
            assertThat(harbour.entriesAfterAll(database)).isEmpty();
        });
    }

    public static class Note {
        public String text = "";
    }

    record Changing(ApplicationEventPublisher events) {

        @Subscribe(queue = "notes")
        void on(Note note) {
            note.text = "changed";
            try {
                events.publishEvent(note);
                events.publishEvent(new LogWritten("stayed local"));
            } catch (IllegalStateException e) {
                events.publishEvent(new LogWritten("refused"));
            }
        }
    }

    @Test
    void a_received_object_that_may_have_changed_is_refused_unless_its_class_is_local() {
        var application = application()
                .withBean(Changing.class)
                .withBean(EventClass.class, () -> EventClass.of(Note.class, "note.taken"));

        for (var each :
                List.of(application, application.withPropertyValues("tidings.local-events=" + Note.class.getName())))
            each.run(context -> {
                int before = harbour.entries().size();
                context.getBean(Tidings.class).publisher().publish(new Note());
                await().until(() -> harbour.entries().size() > before);
            });

        assertThat(harbour.entries()).containsExactly("refused", "stayed local");
    }
}
