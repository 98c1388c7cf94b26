package dev.tidings.spring.test.club;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.Personal;
import dev.tidings.ReplyType;
import dev.tidings.Subject;
import java.util.UUID;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** The application under test. It has one of each kind of work. */
@SpringBootApplication(proxyBeanMethods = false)
public class Club {

    @EventType("user.created")
    record UserCreated(@Subject UUID userId, String name) {}

    @EventType("club.welcome-sent")
    record WelcomeSent(@Subject UUID userId) {}

    @EventType("club.trial-ended")
    record TrialEnded(@Subject UUID userId) {}

    @EventType("club.member-joined")
    record MemberJoined(@Subject UUID memberId, String name) {}

    @EventType("user.moved")
    record UserMoved(@Subject UUID userId, @Personal String address) {}

    @EventType("club.parcel-sent")
    record ParcelSent(@Subject UUID userId, @Personal String address) {}

    @EventType("club.renewal-asked")
    record RenewalAsked(@Subject UUID memberId) {}

    @EventType("club.renewed")
    record Renewed(@Subject UUID memberId) {}

    @EventType("club.lapsed")
    record Lapsed(@Subject UUID memberId, String reason) {}

    @CommandType("bank.charge-fee")
    record ChargeFee(@Subject UUID memberId) implements Command<Charged> {}

    @ReplyType("bank.charged")
    record Charged() {}

    @CommandType("bank.refund-fee")
    record RefundFee(@Subject UUID memberId) implements Command<Refunded> {}

    @ReplyType("bank.refunded")
    record Refunded() {}

    @CommandType("club.print-card")
    record PrintCard(String name) implements Command<CardPrinted> {}

    @ReplyType("club.card-printed")
    record CardPrinted(String name) {}

    @EventType("club.visited")
    record Visited(String name) {}

    @EventType("club.visit-counted")
    record VisitCounted(String name) {}

    @EventType("club.echo")
    record Echo() {}

    record Renewal(UUID memberId) {}
}
