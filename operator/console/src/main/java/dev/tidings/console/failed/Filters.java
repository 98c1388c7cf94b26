package dev.tidings.console.failed;

import dev.tidings.console.web.AgeFilter;
import dev.tidings.console.web.ApiEntry;
import dev.tidings.console.web.Call;
import dev.tidings.console.web.Links;
import dev.tidings.console.web.Refusal;
import dev.tidings.console.web.View;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.operations.cause.LetterFilter;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A filter of failed messages and the position of a page, as the values of a request. */
public final class Filters {

    /** The conditions on retries. */
    public static final List<String> NAMES =
            List.of("queue", "type", "reason", "exception", "subject", "only", "youngerThan", "olderThan");

    public static final List<String> OF_LETTERS =
            Stream.concat(NAMES.stream(), Stream.of("cause")).toList();
    public static final List<String> OF_OUTBOX = List.of("type", "reason", "state", "youngerThan", "olderThan");

    private Filters() {}

    static UnhandledFilter of(Call call) {
        return UnhandledFilter.ALL
                .queue(call.optional("queue"))
                .type(call.optional("type"))
                .reason(call.optional("reason"))
                .exception(call.optional("exception"))
                .subject(call.optional("subject"))
                .ids(only(call))
                .olderThan(AgeFilter.of(call).olderThan())
                .youngerThan(AgeFilter.of(call).youngerThan());
    }

    public static LetterFilter ofLetters(Call call) {
        try {
            return new LetterFilter(of(call), call.optional("cause"));
        } catch (IllegalArgumentException e) {
            throw Refusal.badRequest(String.valueOf(e.getMessage()), "");
        }
    }

    private static @Nullable Set<Long> only(Call call) {
        var text = call.optional("only");
        try {
            return text == null
                    ? null
                    : Stream.of(text.split(",", -1))
                            .map(String::strip)
                            .map(Long::valueOf)
                            .collect(Collectors.toSet());
        } catch (NumberFormatException e) {
            throw Refusal.badRequest("The value of only must be numbers with commas, such as 17,18.", "Correct it.");
        }
    }

    /** Returns whether the page's address narrows the messages. The choice of a service does not count. */
    public static boolean isActive(View view, List<String> names) {
        return names.stream().anyMatch(name -> !view.query(name).isEmpty());
    }

    /** Returns the conditions that a request has, as it spells them. */
    static Map<String, String> given(Call call, List<String> names) {
        var given = new LinkedHashMap<String, String>();
        for (var name : names) if (call.optional(name) != null) given.put(name, call.text(name));
        return given;
    }

    /** @param more further names and values in turn */
    static String link(String path, String service, Map<String, String> conditions, @Nullable Object... more) {
        var query = new ArrayList<@Nullable Object>(Arrays.asList("service", service));
        conditions.forEach((name, value) -> query.addAll(Arrays.asList(name, value)));
        query.addAll(Arrays.asList(more));
        return Links.to(path, query.toArray());
    }

    /** Returns the position of a page, or null for the first one. Each service has its own positions. */
    static @Nullable String position(Call call, String name) {
        var position = call.optional(name);
        if (position != null && call.optional("service") == null)
            throw Refusal.badRequest("The value of " + name + " belongs to one service.", "Give the service, too.");
        return position;
    }

    static @Nullable Long number(Call call, String name) {
        return position(call, name) == null ? null : call.number(name);
    }

    /** Work that may refuse what the user gave. */
    interface Refusable<T> {
        T get() throws SQLException;
    }

    /** Ends the request with 400 if the work refuses its input. */
    static <T> T checked(Refusable<T> work) throws SQLException {
        try {
            return work.get();
        } catch (IllegalArgumentException e) {
            throw Refusal.badRequest(String.valueOf(e.getMessage()), "");
        }
    }

    /** Returns the person's reason for an action, checked as all reasons are. */
    static String why(Call call) {
        return call.action("any", "").why();
    }

    public static String label(String name) {
        return name.equals("only") ? "Numbers" : Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    public static String description(String name) {
        return switch (name) {
            case "only" -> "Only messages with these numbers, such as 17,18.";
            case "cause" -> "Only messages with this cause, as dead-letters/groups returns it.";
            case "state" -> "held or given-up.";
            case "olderThan" ->
                "Only messages that last failed, or entered the outbox, longer ago than this, such as 2h.";
            case "youngerThan" ->
                "Only messages that last failed, or entered the outbox, within this time, such as 15m.";
            default -> "Only messages with this " + name + ".";
        };
    }

    static ApiEntry described(List<String> names, ApiEntry entry) {
        for (var name : names) entry.query(name, description(name));
        return entry;
    }
}
