package dev.tidings.contracts;

import java.util.List;

/** Comparison of exchange, routing key and subject of two versions. */
final class Routes {

    private Routes() {}

    /** @return whether old readers still get new messages, in order */
    static boolean compare(Contract before, Contract now, List<String> warnings) {
        int known = warnings.size();
        if (!before.kind().equals(now.kind()))
            warnings.add("it was " + named(before.kind()) + " and is " + named(now.kind()));
        if (!before.exchange().equals(now.exchange()) || !before.routingKey().equals(now.routingKey()))
            warnings.add("it goes to " + now.exchange() + ":" + now.routingKey() + " and no longer to "
                    + before.exchange() + ":" + before.routingKey() + ", where subscribers wait for it");
        for (var each : OtherExchanges.of(before))
            if (!now.exchanges().contains(each))
                warnings.add("it no longer goes to " + each + ", where subscribers wait for it");
        if (!before.subject().isEmpty() && !isSameSubject(before, now))
            warnings.add("its subject was " + before.subject() + " and is " + orNone(now.subject())
                    + ": messages under way would lose their order");
        return warnings.size() == known;
    }

    private static boolean isSameSubject(Contract before, Contract now) {
        return Spelling.isSameName(before.subject(), now.subject());
    }

    private static String named(String kind) {
        return kind.equals("event") ? "an event" : "a " + kind;
    }

    private static String orNone(String subject) {
        return subject.isEmpty() ? "none" : subject;
    }
}
