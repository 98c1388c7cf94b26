package dev.tidings.simulation.engines;

import dev.tidings.Pauses;
import dev.tidings.UnavailableException;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.EventLog.EventRecord;
import dev.tidings.internal.store.OutboxSignal;
import dev.tidings.simulation.PortStub;
import dev.tidings.testkit.internal.simulation.PortCalls;
import dev.tidings.testkit.internal.simulation.SimulatedProcess;
import dev.tidings.testkit.internal.simulation.Wiring;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** Records the calls of ports, and makes calls fail for a test. */
final class Ports implements PortCalls.Mishaps, Wiring {

    /** Takes the place of an SQL state: the call fails with an internal error. */
    static final String BROKEN = "broken";

    private final Supplier<Duration> now;
    private final Map<String, List<Duration>> called = new HashMap<>();
    private final Map<String, String> refused = new HashMap<>(); // port → SQL state

    private final Set<String> unanswered = new HashSet<>();
    private Consumer<EventRecord> atRead = event -> {};

    Ports(Supplier<Duration> now) {
        this.now = now;
    }

    List<Duration> called(String port) {
        return List.copyOf(called.getOrDefault(port, List.of()));
    }

    Map<String, Integer> calls() {
        var counts = new HashMap<String, Integer>();
        called.forEach((port, times) -> counts.put(port, times.size()));
        return counts;
    }

    void refuse(String port, String state) {
        refused.put(port, state);
    }

    /** Lets these calls take effect, but loses their answers. */
    void loseAnswers(String port) {
        unanswered.add(port);
    }

    void atRead(Consumer<EventRecord> mishap) {
        atRead = mishap;
    }

    void heal() {
        refused.clear();
        unanswered.clear();
    }

    @Override
    public void before(SimulatedProcess process, PortCalls.Call call) throws SQLException {
        note(call.toString());
        var state = refused.get(call.toString());
        if (BROKEN.equals(state)) throw new LinkageError("as this test wants it");
        if (state != null) throw new SQLException("no " + call, state);
    }

    @Override
    public void after(SimulatedProcess process, PortCalls.Call call) throws SQLException {
        if (unanswered.contains(call.toString())) throw new SQLException("no answer to " + call, "08006");
    }

    @Override
    public EventLog events(EventLog sound) {
        return PortStub.of(EventLog.class, sound, (method, real) -> {
            var answer = real.call();
            if (answer instanceof EventLog.Page page)
                for (var event : page.events()) if (!event.content().data().isEmpty()) atRead.accept(event);
            return answer;
        });
    }

    /** Only records signals, because they cannot fail. */
    @Override
    public OutboxSignal signal(OutboxSignal sound) {
        return new OutboxSignal() {

            @Override
            public void send(long lanes) {
                note("OutboxSignal.send");
                sound.send(lanes);
            }

            @Override
            public Listening listen(LongConsumer heard) {
                return sound.listen(heard);
            }
        };
    }

    /** Lets only the look for pauses fail, and always as an outage. */
    @Override
    public Pauses pauses(Pauses sound) {
        return new Pauses() {
            @Override
            public List<Pause> list() {
                if (refused.containsKey("Pauses.list"))
                    throw new UnavailableException("no Pauses.list", new SQLException("no answer", "08006"));
                return sound.list();
            }

            @Override
            public boolean pause(String queue, String why) {
                return sound.pause(queue, why);
            }

            @Override
            public boolean resume(String queue) {
                return sound.resume(queue);
            }
        };
    }

    private void note(String port) {
        called.computeIfAbsent(port, none -> new ArrayList<>()).add(now.get());
    }
}
