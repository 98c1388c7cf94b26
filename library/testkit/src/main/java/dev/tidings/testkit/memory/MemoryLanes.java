package dev.tidings.testkit.memory;

import dev.tidings.internal.store.Lane;
import dev.tidings.internal.store.Lanes;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The leases of lanes, in memory. Guarded by the database. */
final class MemoryLanes implements Lanes {

    private final MemoryDatabase database;
    private final Lease[] lanes = new Lease[Lane.COUNT];
    private final Map<String, Instant> owners = new HashMap<>(); // with the ends of their leases
    private final Set<String> sharing = new HashSet<>();

    MemoryLanes(MemoryDatabase database) {
        this.database = database;
        Arrays.fill(lanes, new Lease("", 0, Instant.MIN));
    }

    private record Lease(String owner, long epoch, Instant end) {

        boolean hasEnded(Instant now) {
            return !end.isAfter(now);
        }

        boolean isOf(String who, Instant now) {
            return owner.equals(who) && !hasEnded(now);
        }

        Lease until(Instant end) {
            return new Lease(owner, epoch, end);
        }

        Lease given() {
            return new Lease("", epoch, Instant.MIN);
        }
    }

    @Override
    public Renewal renew(String owner, Duration lease, boolean isBehind) {
        database.lock();
        try {
            var now = database.now();
            owners.values().removeIf(end -> !end.isAfter(now));
            sharing.retainAll(owners.keySet());
            owners.put(owner, now.plus(lease));
            var held = new HashMap<Integer, Long>();
            for (int lane = 0; lane < lanes.length; lane++) {
                if (!lanes[lane].isOf(owner, now)) continue;
                lanes[lane] = lanes[lane].until(now.plus(lease));
                held.put(lane, lanes[lane].epoch());
            }
            if (!isBehind) sharing.remove(owner);
            int alone = held.containsKey(0) || lanes[0].hasEnded(now) ? Lane.COUNT : 0;
            int share = sharing.isEmpty() ? alone : Math.ceilDiv(Lane.COUNT, owners.size());
            if (isBehind) sharing.add(owner);
            return new Renewal(held, owners.size(), share);
        } finally {
            database.unlock();
        }
    }

    @Override
    public Map<Integer, Long> take(String owner, int atMost, Duration lease) {
        database.lock();
        try {
            var now = database.now();
            var taken = new HashMap<Integer, Long>();
            for (int lane = 0; lane < lanes.length && taken.size() < atMost; lane++) {
                if (!lanes[lane].hasEnded(now)) continue;
                lanes[lane] = new Lease(owner, lanes[lane].epoch() + 1, now.plus(lease));
                taken.put(lane, lanes[lane].epoch());
            }
            return taken;
        } finally {
            database.unlock();
        }
    }

    @Override
    public void release(String owner, Collection<Integer> given) {
        database.lock();
        try {
            for (int lane : given) if (isOwned(lane, owner)) lanes[lane] = lanes[lane].given();
        } finally {
            database.unlock();
        }
    }

    @Override
    public void leave(String owner) {
        database.lock();
        try {
            owners.remove(owner);
            release(owner, IntStream.range(0, lanes.length).boxed().toList());
        } finally {
            database.unlock();
        }
    }

    List<Integer> ownerless() {
        database.lock();
        try {
            var now = database.now();
            return IntStream.range(0, lanes.length)
                    .filter(lane -> lanes[lane].hasEnded(now))
                    .boxed()
                    .toList();
        } finally {
            database.unlock();
        }
    }

    /** Returns the ends of the leases that have not ended, by owner. The caller holds the lock of the database. */
    Map<String, Instant> living() {
        var living = new TreeMap<>(owners);
        living.values().removeIf(end -> !end.isAfter(database.now()));
        return living;
    }

    long epoch(int lane) {
        database.lock();
        try {
            return lanes[lane].epoch();
        } finally {
            database.unlock();
        }
    }

    boolean isHeld(int lane, String owner, long epoch) {
        database.lock();
        try {
            return lanes[lane].epoch() == epoch && lanes[lane].isOf(owner, database.now());
        } finally {
            database.unlock();
        }
    }

    /** Returns whether the lane still belongs to the owner, even after the end of its lease. */
    boolean isOwned(int lane, String owner) {
        database.lock();
        try {
            return lanes[lane].owner().equals(owner);
        } finally {
            database.unlock();
        }
    }

    /** Returns whether the lane still belongs to the owner in this epoch, even after the end of its lease. */
    boolean isOwned(int lane, String owner, long epoch) {
        database.lock();
        try {
            return isOwned(lane, owner) && lanes[lane].epoch() == epoch;
        } finally {
            database.unlock();
        }
    }
}
