package dev.tidings.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.spi.Broker;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.monitoring.TidingsListener;
import dev.tidings.testkit.ForwardingBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import java.lang.reflect.Method;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What a broker declares reaches Tidings through each wrapper. */
class BrokerPortTest {

    @RegisterExtension
    final Applications applications = new Applications();

    @Test
    void a_wrapper_that_forgets_a_method_does_not_compile() {
        assertThat(Broker.class.getMethods()).noneMatch(Method::isDefault);
    }

    @Test
    void a_broker_gets_the_subject_from_the_relay_and_the_publisher() {
        var keys = new CopyOnWriteArrayList<String>();
        var keyed = new ForwardingBroker(applications.broker().connect()) {

            @Override
            public CompletionStage<PublishOutcome> publish(
                    OutgoingMessage message, @Nullable String key, boolean mustRoute) {
                keys.add(key + " " + mustRoute);
                return super.publish(message, key, mustRoute);
            }
        };
        var tidings = applications.start(each -> each.broker(keyed)
                .store(InMemoryStore.create())
                .listener(new TidingsListener() {})
                .types(UserCreated.class));

        tidings.publisher().publish(new UserCreated("ada", "ada@example.org"));
        tidings.inTransaction(tx -> tx.publish(new UserCreated("bob", "bob@example.org")));

        await().untilAsserted(() -> assertThat(keys).containsExactly("ada false", "bob false"));
    }
}
