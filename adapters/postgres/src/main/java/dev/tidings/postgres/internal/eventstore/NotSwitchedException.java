package dev.tidings.postgres.internal.eventstore;

import dev.tidings.UnavailableException;
import dev.tidings.eventstore.SwitchResult;
import dev.tidings.eventstore.SwitchResult.NotReady;
import dev.tidings.spi.DatabaseOutage;
import java.sql.SQLException;

/** A rollback of a {@link VersionSwitch}, with its result. */
final class NotSwitchedException extends SQLException {

    private static final long serialVersionUID = 1;

    private final transient SwitchResult result;

    NotSwitchedException(SwitchResult result) {
        super(result.toString());
        this.result = result;
    }

    static NotSwitchedException notReady(String why) {
        return new NotSwitchedException(new NotReady(why));
    }

    /** Returns a refusal, unless the failure is an outage: no change of a view or a table would help then. */
    static SQLException notReady(String why, SQLException failure) {
        return DatabaseOutage.asUnavailable(failure) instanceof UnavailableException ? failure : notReady(why);
    }

    SwitchResult result() {
        return result;
    }
}
