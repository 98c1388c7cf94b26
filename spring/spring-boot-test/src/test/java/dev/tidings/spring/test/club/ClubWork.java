package dev.tidings.spring.test.club;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;

import dev.tidings.Backoff;
import dev.tidings.Ordering;
import dev.tidings.Recurring;
import dev.tidings.Subscription;
import dev.tidings.eventstore.Projection;
import dev.tidings.saga.Saga;
import dev.tidings.spring.test.club.Club.CardPrinted;
import dev.tidings.spring.test.club.Club.ChargeFee;
import dev.tidings.spring.test.club.Club.Echo;
import dev.tidings.spring.test.club.Club.Lapsed;
import dev.tidings.spring.test.club.Club.ParcelSent;
import dev.tidings.spring.test.club.Club.PrintCard;
import dev.tidings.spring.test.club.Club.RefundFee;
import dev.tidings.spring.test.club.Club.Renewal;
import dev.tidings.spring.test.club.Club.RenewalAsked;
import dev.tidings.spring.test.club.Club.Renewed;
import dev.tidings.spring.test.club.Club.UserMoved;
import dev.tidings.spring.test.club.Club.VisitCounted;
import dev.tidings.spring.test.club.Club.Visited;
import java.time.Duration;
import java.time.ZoneOffset;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The saga, the projection and further subscriptions. A slice leaves them out. */
@Configuration(proxyBeanMethods = false)
class ClubWork {

    /** The deadline comes during the third attempt. */
    @Bean
    Saga<Renewal> renewal() {
        return Saga.named("renewal", 1, Renewal.class)
                .startedBy(RenewalAsked.class, RenewalAsked::memberId, asked -> new Renewal(asked.memberId()))
                .step(
                        "fee",
                        ChargeFee.class,
                        state -> new ChargeFee(state.memberId()),
                        step -> step.timeout(ofHours(10))
                                .retry(Backoff.fixed(ofMinutes(1)).attempts(5))
                                .compensation(
                                        RefundFee.class,
                                        state -> new RefundFee(state.memberId()),
                                        undo -> undo.retry(
                                                Backoff.fixed(ofMinutes(1)).attempts(1))))
                .deadline(ofDays(1))
                .completedBy(Renewed.class, state -> new Renewed(state.memberId()))
                .compensatedBy(Lapsed.class, (state, reason) -> new Lapsed(state.memberId(), reason));
    }

    @Bean
    Subscription cards() {
        return Subscription.of("club.cards.queue")
                .answer(
                        PrintCard.class,
                        (command, tx) -> new CardPrinted(command.data().name()));
    }

    @Bean
    Subscription parcels(MailServer mail) {
        return Subscription.of("club.parcels.queue")
                .ordered(Ordering.BLOCK)
                .retry(Backoff.fixed(Duration.ofMillis(1)).attempts(2))
                .on(UserMoved.class, (moved, tx) -> {
                    mail.send(moved.data().address());
                    tx.publish(
                            new ParcelSent(moved.data().userId(), moved.data().address()));
                });
    }

    @Bean
    Subscription echoes() {
        return Subscription.of("club.echo.queue").on(Echo.class, (echo, tx) -> tx.publish(new Echo()));
    }

    /** Would show up among the published messages of the tests, if it ticked. */
    @Bean
    Recurring everySecond() {
        return Recurring.of("bell", "* * * * * *", ZoneOffset.UTC, Visited.class, tick -> new Visited("a tick"));
    }

    @Bean
    Projection visits(MailServer mail) {
        return Projection.named("visits").on(Visited.class, (event, tx) -> {
            mail.send(event.data().name());
            tx.publish(new VisitCounted(event.data().name()));
        });
    }
}
