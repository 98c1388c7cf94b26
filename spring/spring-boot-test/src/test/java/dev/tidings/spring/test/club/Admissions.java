package dev.tidings.spring.test.club;

import static dev.tidings.saga.Outcome.fail;
import static dev.tidings.saga.Outcome.proceed;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;

import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.saga.Saga;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** A saga with each kind of wait. */
@Configuration(proxyBeanMethods = false)
class Admissions {

    @EventType("club.applied")
    record Applied(@Subject String name) {}

    @EventType("club.signed")
    record Signed(@Subject String name) {}

    @EventType("board.voted")
    record Voted(@Subject String name) {}

    @EventType("club.admitted")
    record Admitted(@Subject String name) {}

    @EventType("club.turned-away")
    record TurnedAway(@Subject String name, String reason) {}

    record Admission(String name) {}

    /** The last step would end by itself, if time passed. */
    @Bean
    Saga<Admission> admission() {
        return Saga.named("admission", 1, Admission.class)
                .startedBy(Applied.class, Applied::name, applied -> new Admission(applied.name()))
                .waitFor(
                        "signature",
                        Admission::name,
                        wait -> wait.on(Signed.class, Signed::name, (state, signed) -> proceed(state))
                                .withoutTimeout())
                .parallel(both -> both.sleep("notice", ofDays(10))
                        .waitFor(
                                "vote",
                                Admission::name,
                                wait -> wait.on(Voted.class, Voted::name, (state, voted) -> proceed(state))
                                        .keepEarlyEvents(ofDays(1))
                                        .timeout(ofDays(30), state -> fail(state, "no vote"))))
                .sleep("moment", ofMillis(1))
                .completedBy(Admitted.class, state -> new Admitted(state.name()))
                .compensatedBy(TurnedAway.class, (state, reason) -> new TurnedAway(state.name(), reason));
    }
}
