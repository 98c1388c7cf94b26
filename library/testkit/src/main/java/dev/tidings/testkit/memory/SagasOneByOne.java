package dev.tidings.testkit.memory;

import dev.tidings.internal.store.KeptSaga;
import dev.tidings.internal.store.SagaStore;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** The calls for many sagas, made of the calls for one. PostgreSQL has a statement for each, which memory does not need. */
abstract class SagasOneByOne implements SagaStore {

    @Override
    public List<Locked> lockAllFree(Connection transaction, List<UUID> ids) throws SQLException {
        var all = new ArrayList<Locked>();
        for (var id : ids) {
            var locked = lockIfFree(transaction, id);
            if (locked != null) all.add(locked);
        }
        return all;
    }

    @Override
    public Set<String> whichMayWait(Connection transaction, URI source, Collection<String> messageIds)
            throws SQLException {
        var waiting = new HashSet<String>();
        for (var id : messageIds) if (mayWait(transaction, source, id)) waiting.add(id);
        return waiting;
    }

    @Override
    public List<Timers> timers(Connection transaction, Collection<UUID> ids) throws SQLException {
        var all = new ArrayList<Timers>();
        for (var id : ids) {
            var locked = lockIfFree(transaction, id);
            if (locked == null
                    || locked.asked() != null
                    || locked.saga().status().hasEnded()) continue;
            var saga = locked.saga();
            var definition = new Definition(saga.name(), saga.version());
            all.add(new Timers(id, definition, saga.revision(), saga.progress(), saga.due()));
        }
        return all;
    }

    @Override
    public int changeTimers(Connection transaction, Collection<Timers> timers) throws SQLException {
        int changed = 0;
        for (var each : timers) {
            var locked = lockIfFree(transaction, each.id());
            if (locked == null || locked.asked() != null || locked.saga().revision() != each.revision()) continue;
            var saga = locked.saga();
            var after = new KeptSaga(
                    saga.id(),
                    saga.name(),
                    saga.version(),
                    saga.key(),
                    saga.status(),
                    saga.state(),
                    each.progress(),
                    each.due(),
                    saga.correlationId(),
                    saga.revision());
            if (change(transaction, after, null)) changed++;
        }
        return changed;
    }
}
