package dev.tidings.spring.internal.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Harbour;
import dev.tidings.spring.RoundTripsTest;
import dev.tidings.spring.RoundTripsTest.Berths;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.annotation.ContextAnnotationAutowireCandidateResolver;

/** A search for a bean by its type reads annotations, and costs more than Tidings' own work for a message. */
class BeanSearchTest {

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    private final List<String> searched = new CopyOnWriteArrayList<>();

    @Test
    void only_the_first_messages_search_for_beans() {
        database.under(harbour.application(), 4)
                .withInitializer(context -> ((DefaultListableBeanFactory) context.getBeanFactory())
                        .setAutowireCandidateResolver(new NotesSearches()))
                .withBean(Berths.class)
                .run(context -> {
                    var berths = context.getBean(Berths.class);
                    publishAndHandle(berths);
                    assertThat(searched).isNotEmpty();
                    searched.clear();

                    publishAndHandle(berths);

                    assertThat(searched).isEmpty();
                });
    }

    private void publishAndHandle(Berths berths) {
        berths.assign("Argo");
        harbour.publish(ShipSighted.called("Beagle"));
        await().until(() -> harbour.broker().waiting(RoundTripsTest.QUEUE)
                        + harbour.broker().unsettled(RoundTripsTest.QUEUE)
                == 0);
    }

    private final class NotesSearches extends ContextAnnotationAutowireCandidateResolver {
        @Override
        public @Nullable Object getSuggestedValue(DependencyDescriptor descriptor) {
            searched.add(descriptor.getDependencyType().getSimpleName());
            return super.getSuggestedValue(descriptor);
        }
    }
}
