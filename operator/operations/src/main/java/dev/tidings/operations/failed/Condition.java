package dev.tidings.operations.failed;

import dev.tidings.deadletter.UnhandledFilter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A filter as an SQL condition on {@code unhandled}. It selects the same messages as in the store's own queries. */
final class Condition {

    private final StringBuilder sql = new StringBuilder("true");
    private final List<Object> arguments = new ArrayList<>();

    /** Selects rows of the outbox instead. */
    Condition(HeldOutbox.Filter filter) {
        andText("type = ?", filter.type());
        andText("reason = ?", filter.reason());
        if (filter.state() != null) and("(given_up_at is null) = ?", filter.state() == HeldOutbox.State.HELD);
        andAge("created_at <=", filter.olderThan());
        andAge("created_at >", filter.youngerThan());
    }

    Condition(UnhandledFilter filter) {
        var ids = filter.ids();
        if (ids != null) and("id = any(?)", ids.stream().mapToLong(id -> id).toArray());
        andText("queue = ?", filter.queue());
        andText("type = ?", filter.type());
        andText("subject = ?", filter.subject());
        andText("reason = ?", filter.reason());
        andText("? in (exception, split_part(exception, '.', -1))", filter.exception());
        andAge("coalesce(last_failure, came_at) <=", filter.olderThan());
        andAge("coalesce(last_failure, came_at) >", filter.youngerThan());
    }

    private void andText(String part, @Nullable String text) {
        if (text != null) and(part, storable(text));
    }

    private void andAge(String comparison, @Nullable Duration age) {
        if (age != null) and(comparison + " now() - ? * interval '1 ms'", age.toMillis());
    }

    private void and(String part, Object argument) {
        sql.append(" and ").append(part);
        arguments.add(argument);
    }

    /** Returns the statement with this condition in place of {@code {filter}}. */
    String in(String statement) {
        return statement.replace("{filter}", sql);
    }

    /** Returns all arguments of a statement in which the condition has the last ones. */
    Object[] after(Object... first) {
        var all = new ArrayList<>(List.of(first));
        all.addAll(arguments);
        return all.toArray();
    }

    /** Replaces NUL, as the store did when it wrote the text. */
    static String storable(String text) {
        return text.replace('\0', '\uFFFD');
    }
}
