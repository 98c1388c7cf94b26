package dev.tidings.internal.eventstore;

import dev.tidings.internal.records.StateHash;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the events of a stream that a function is likely to treat differently: the first and the last of each type,
 * those with the extremes of each number, and those with the first values of any other member. Others are spread
 * over the stream, and stand for its frequent values. For one thread.
 */
final class EventSample {

    private static final int VALUES_OF_MEMBER = 8;
    private static final int MOST_SPECIAL = 70;
    private static final int SPREAD = 30;

    private final Map<String, Member> members = new HashMap<>();
    private final Map<Class<?>, Long> lastOfType = new HashMap<>();
    private final Set<Long> firsts = new HashSet<>();

    /** The versions with the lowest hashes. A fixed step could match a rhythm of the stream. */
    private final TreeMap<Long, Long> spread = new TreeMap<>();

    private static final class Member {
        private final Set<Integer> values = new HashSet<>();
        private double least = Double.POSITIVE_INFINITY;
        private double most = Double.NEGATIVE_INFINITY;
        private long ofLeast;
        private long ofMost;
    }

    /** Takes the events in the order of their versions. */
    void add(long version, Object event) {
        if (lastOfType.put(event.getClass(), version) == null) firsts.add(version);
        spread.put(StateHash.then(StateHash.then(0, version), 0), version);
        if (spread.size() > SPREAD) spread.pollLastEntry();
        add(version, "", event);
    }

    private void add(long version, String path, @Nullable Object value) {
        switch (value) {
            case Record record -> {
                for (var field : StateHash.fieldsOf(record.getClass()))
                    add(version, record.getClass().getName() + '.' + field.getName(), StateHash.valueOf(field, record));
            }
            case Optional<?> optional -> add(version, path, optional.orElse(null));
            case Map<?, ?> map -> add(version, path, map.values());
            case Collection<?> all -> {
                add(version, path + " size", all.size());
                for (var element : all) add(version, path + " element", element);
            }
            case Number number -> addNumber(version, memberAt(path), number.doubleValue());
            case UUID _ -> {}
            case Enum<?> constant -> addValue(version, memberAt(path + ' ' + constant.name()), 0);
            case null -> addValue(version, memberAt(path + " null"), 0);
            default -> addValue(version, memberAt(path), value.hashCode());
        }
    }

    private Member memberAt(String path) {
        return members.computeIfAbsent(path, any -> new Member());
    }

    private static void addNumber(long version, Member member, double number) {
        if (number < member.least) {
            member.least = number;
            member.ofLeast = version;
        }
        if (number > member.most) {
            member.most = number;
            member.ofMost = version;
        }
    }

    private void addValue(long version, Member member, int hash) {
        if (member.values.size() < VALUES_OF_MEMBER && member.values.add(hash)) firsts.add(version);
    }

    /** Returns the chosen versions above one, in their order. */
    List<Long> after(long version) {
        var all = new TreeSet<>(firsts);
        all.addAll(lastOfType.values());
        for (var member : members.values()) all.addAll(List.of(member.ofLeast, member.ofMost));
        return Stream.concat(all.tailSet(version, false).stream().limit(MOST_SPECIAL), spread.values().stream())
                .filter(each -> each > version)
                .distinct()
                .sorted()
                .toList();
    }
}
