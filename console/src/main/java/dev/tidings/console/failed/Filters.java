package dev.tidings.console.failed;

import dev.tidings.console.web.ApiEntry;
import dev.tidings.console.web.Call;
import dev.tidings.console.web.Links;
import dev.tidings.console.web.Refusal;
import dev.tidings.console.web.View;
import dev.tidings.deadletter.UnhandledFilter;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A filter of failed messages and the position of a page, as the values of a request. */
public final class Filters {

    public static final List<String> NAMES = List.of("queue", "type", "reason", "exception", "subject");

    private Filters() {}

    static UnhandledFilter of(Call call) {
        return UnhandledFilter.ALL
                .queue(call.optional("queue"))
                .type(call.optional("type"))
                .reason(call.optional("reason"))
                .exception(call.optional("exception"))
                .subject(call.optional("subject"));
    }

    /** Returns whether the page's address narrows the messages. The choice of a service does not count. */
    public static boolean isActive(View view) {
        return NAMES.stream().anyMatch(name -> !view.query(name).isEmpty());
    }

    /** @param more further names and values in turn */
    static String link(String path, @Nullable String service, UnhandledFilter filter, @Nullable Object... more) {
        var query = new ArrayList<@Nullable Object>(
                Arrays.asList("service", service, "queue", filter.queue(), "type", filter.type()));
        query.addAll(
                Arrays.asList("reason", filter.reason(), "exception", filter.exception(), "subject", filter.subject()));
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

    static ApiEntry described(ApiEntry entry) {
        for (var name : NAMES) entry.query(name, "Only messages with this " + name + ".");
        return entry;
    }
}
