package dev.tidings.e2e.trouble;

import dev.tidings.internal.trouble.TroubleKind;
import java.util.EnumMap;
import java.util.Map;

/** Starts a healthy service, and causes one trouble in it. */
interface Case {

    /** @return the work of a person that ends the trouble */
    Remedy cause(Ward ward) throws Exception;

    interface Remedy {
        void apply() throws Exception;
    }

    static Map<TroubleKind, Case> all() {
        var all = new EnumMap<TroubleKind, Case>(TroubleKind.class);
        all.putAll(OutboxCases.all());
        all.putAll(QueueCases.all());
        all.putAll(LeftoverCases.all());
        all.putAll(SagaCases.all());
        all.putAll(ProjectionCases.all());
        all.putAll(ServerCases.all());
        all.putAll(KafkaCases.all());
        return all;
    }
}
