package dev.tidings.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.internal.monitoring.ObservedBroker;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.monitoring.TidingsListener;
import dev.tidings.testkit.ForwardingBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a broker declares reaches Tidings through each wrapper. */
class BrokerPortTest {

    @RegisterExtension
    final Applications applications = new Applications();

    /** Subclasses of {@link ForwardingBroker} rely on {@code takesMessages} following their own status. */
    @ParameterizedTest
    @ValueSource(classes = {ObservedBroker.class, ForwardingBroker.class})
    void a_wrapper_leaves_no_method_to_its_default(Class<?> wrapper) {
        assertThat(wrapper.getMethods())
                .filteredOn(Method::isDefault)
                .extracting(Method::getName)
                .isSubsetOf("takesMessages");
    }

    @Test
    void a_broker_that_asks_for_keys_gets_the_subject_from_the_relay_and_the_publisher() {
        var keys = new CopyOnWriteArrayList<String>();
        var keyed = new ForwardingBroker(applications.broker().connect()) {
            @Override
            public Set<Capability> capabilities() {
                return Set.of(Capability.KEYS);
            }

            @Override
            public CompletionStage<PublishOutcome> publish(
                    OutgoingMessage message, @Nullable String key, boolean mustRoute) {
                keys.add(key + " " + mustRoute);
                return publish(message);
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
