package dev.tidings;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.text.LogText;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A message that Tidings publishes at each tick of a cron expression, once for all instances of the application.
 * Immutable. Needs a store, whose clock decides when a tick is due.
 *
 * <p><b>Downtime.</b> Each missed tick of the last seven days is published, up to the newest 1,000. The newest missed tick
 * comes at any age. The first start publishes no tick of the past. See {@link #skipMissed()}.
 *
 * <p><b>One at a time.</b> In each queue, the handler of a tick begins only when no other tick of this name is running
 * on any instance. Late ticks may run in any order. A tick that waits for its retry, or is a dead letter, holds up no
 * other. For a broadcast or a subscriber without a store, this holds within each instance. See {@link #allowOverlap()}.
 *
 * <p><b>Daylight saving.</b> If the clock skips the time of a tick, the tick comes when the clock jumps. If the clock
 * shows the time twice, the tick comes the first time. An expression for all 24 hours keeps its rhythm in real time.
 *
 * <p><b>Identity.</b> The time of the message is the tick, and its id follows from source, name and tick. So
 * subscribers skip a tick that comes again after a failover.
 */
public final class Recurring {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,100}");

    private final String name;
    private final Cron cron;
    private final ZoneId zone;
    private final Class<? extends Record> type;
    private final Function<ZonedDateTime, ? extends Record> message;
    private final boolean allowsOverlap;
    private final boolean skipsMissed;

    private Recurring(
            String name,
            Cron cron,
            ZoneId zone,
            Class<? extends Record> type,
            Function<ZonedDateTime, ? extends Record> message) {
        this.name = name;
        this.cron = cron;
        this.zone = requireNonNull(zone, "zone");
        this.type = requireNonNull(type, "type");
        this.message = requireNonNull(message, "message");
        this.allowsOverlap = false;
        this.skipsMissed = false;
    }

    private Recurring(Recurring other, boolean allowsOverlap, boolean skipsMissed) {
        this.name = other.name;
        this.cron = other.cron;
        this.zone = other.zone;
        this.type = other.type;
        this.message = other.message;
        this.allowsOverlap = allowsOverlap;
        this.skipsMissed = skipsMissed;
    }

    /**
     * Returns a recurring message.
     *
     * @param name identifies it in the store: 1 to 100 letters, digits, dots, hyphens and underscores
     * @param cron six fields, as in Spring: second, minute, hour, day of the month, month, day of the week
     * @param type an event or a command
     * @param message makes the data for a tick. It runs outside a transaction, and may run on several instances for
     *     one tick, so it must have no effect. If it throws, Tidings tries again, and later ticks wait
     * @throws ConfigurationException if the name or the expression is not valid, or the expression has no tick
     */
    public static <T extends Record> Recurring of(
            String name, String cron, ZoneId zone, Class<T> type, Function<ZonedDateTime, T> message) {
        if (!NAME.matcher(name).matches())
            throw new ConfigurationException("The name of a recurring message is 1 to 100 letters, digits, dots,"
                    + " hyphens and underscores: '" + LogText.of(name) + "'.");
        try {
            return new Recurring(name, new Cron(cron), zone, type, message);
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException("Recurring message " + name + " has the cron expression '"
                    + LogText.of(cron) + "': " + LogText.of(e.getMessage()) + ".");
        }
    }

    /** Returns a recurring message whose ticks may be handled at the same time, like any other messages. */
    public Recurring allowOverlap() {
        return new Recurring(this, true, skipsMissed);
    }

    /** Returns a recurring message that publishes only the newest of several ticks that are due. */
    public Recurring skipMissed() {
        return new Recurring(this, allowsOverlap, true);
    }

    /** Returns whether only the newest of several due ticks is published. Default false. */
    public boolean skipsMissed() {
        return skipsMissed;
    }

    /** Returns whether several ticks may be handled at the same time. Default false. */
    public boolean allowsOverlap() {
        return allowsOverlap;
    }

    public String name() {
        return name;
    }

    public Class<? extends Record> type() {
        return type;
    }

    /** Returns the first tick after this time. Ticks are whole seconds. */
    public Instant tickAfter(Instant time) {
        return cron.tickAfter(time, zone.getRules());
    }

    /** Returns the data of the message for a tick. */
    public Record dataAt(Instant tick) {
        return requireNonNull(message.apply(tick.atZone(zone)), "the function returned null");
    }

    @Override
    public String toString() {
        return name + " (" + cron + ", " + zone + ")";
    }
}
