package dev.tidings.spring.internal.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Message;
import dev.tidings.Publisher;
import dev.tidings.RawData;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipArrived;
import dev.tidings.spring.Fleet.ShipLost;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Harbour;
import dev.tidings.spring.Subscribe;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SubscribePatternTest {

    @RegisterExtension
    final Harbour harbour = new Harbour();

    static class Audit {
        private final Publisher publisher;

        Audit(Publisher publisher) {
            this.publisher = publisher;
        }

        @Subscribe(
                queue = "audit.queue",
                exchange = {"ship.events", "${audit.exchange}"},
                pattern = "#")
        void any(Message<RawData> message) {
            publisher.publish(new LogWritten(message.type()));
        }

        @Subscribe(queue = "audit.queue")
        void lost(ShipLost lost) {
            publisher.publish(new LogWritten("lost " + lost.name()));
        }
    }

    @Test
    void a_method_gets_the_messages_of_its_exchanges_that_no_other_method_takes() {
        harbour.application()
                .withPropertyValues("audit.exchange=voyage.events")
                .withBean(Audit.class)
                .run(context -> {
                    var sighted = harbour.publish(ShipSighted.called("Argo"));
                    harbour.publish(new ShipArrived("Argo"));
                    harbour.publish(new ShipLost("Pequod"));

                    await().until(() -> harbour.logs().size() == 3);
                    assertThat(harbour.entries())
                            .containsExactlyInAnyOrder("ship.sighted", "voyage.arrived", "lost Pequod");
                    assertThat(harbour.logs()).extracting(Message::causationId).contains(sighted.id());
                });
    }

    static class WithoutPattern {
        @Subscribe(queue = "audit.queue", exchange = "ship.events")
        void any(RawData data) {}
    }

    static class WithRecord {
        @Subscribe(queue = "audit.queue", pattern = "#")
        void any(ShipLost lost) {}
    }

    static class WithText {
        @Subscribe(queue = "audit.queue", exchange = "ship.events", pattern = "#")
        void any(String body) {}
    }

    static class WithPartOfAWord {
        @Subscribe(queue = "audit.queue", exchange = "ship.events", pattern = "ship*")
        void any(RawData data) {}
    }

    @Test
    void a_wrong_method_fails_the_start_and_is_named() {
        assertRefused(WithoutPattern.class, "say which messages it gets");
        assertRefused(WithRecord.class, "it must take a Message<RawData>");
        assertRefused(WithText.class, "it must take a Message<RawData>");
        assertRefused(WithPartOfAWord.class, "invalid pattern");
    }

    private void assertRefused(Class<?> bean, String why) {
        harbour.application()
                .withBean(bean)
                .run(context -> assertThat(context).getFailure().hasMessageContainingAll(bean.getName() + ".any", why));
    }
}
