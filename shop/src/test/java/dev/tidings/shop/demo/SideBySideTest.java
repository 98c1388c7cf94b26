package dev.tidings.shop.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SideBySideTest {

    private final SideBySide parts = new SideBySide(name -> {});
    private final List<String> kept = new ArrayList<>();

    @Test
    void parts_start_at_the_same_time_and_are_kept_in_their_order() {
        var secondRuns = new CompletableFuture<AutoCloseable>();
        parts.begin(Part.DATABASE, former -> secondRuns.join());
        parts.begin(Part.BROKER, former -> {
            secondRuns.complete(() -> {});
            return () -> {};
        });

        parts.finish((name, running) -> kept.add(name));

        assertThat(kept).containsExactly("PostgreSQL", "broker");
    }

    @Test
    void a_failure_ends_the_part_that_waits_for_it_and_the_others_are_kept_for_the_stop() {
        var failure = new DemoException("no database");
        parts.begin(Part.DATABASE, former -> {
            throw failure;
        });
        parts.begin(Part.EMAILS, former -> {
            former.run();
            return () -> {};
        });
        parts.begin(Part.SMTP, former -> () -> {});

        assertThatThrownBy(() -> parts.finish((name, running) -> kept.add(name)))
                .isSameAs(failure);
        assertThat(kept).containsExactly("mail sink");
    }
}
