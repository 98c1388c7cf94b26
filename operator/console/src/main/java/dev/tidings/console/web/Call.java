package dev.tidings.console.web;

import dev.tidings.operations.Action;
import dev.tidings.operations.Service;
import dev.tidings.operations.services.Answers;
import dev.tidings.operations.services.OutageException;
import dev.tidings.operations.services.Services;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A request that has passed its route's rule.
 *
 * <p>A value comes from the path, else from the form or the JSON body, else from the query. So a form and the API can
 * share code. A value that cannot be read ends the request with 400.
 */
public final class Call {

    private static final int LONGEST_REASON = 1000;

    private final Context context;
    private final View view;
    private final Map<String, List<String>> values;
    private final JsonNode json;

    Call(Context context, View view, Map<String, List<String>> values, JsonNode json) {
        this.context = context;
        this.view = view;
        this.values = values;
        this.json = json;
    }

    public User user() {
        return view.user();
    }

    public View view() {
        return view;
    }

    /** Returns whether the user may see bodies, headers, stack traces, the state of sagas and the data of events. */
    public boolean mayRead() {
        return view.mayRead();
    }

    /** Ends the request with 403 if the user lacks the role. */
    public void require(Role role) {
        if (!user().has(role)) throw Refusal.needs(role);
    }

    /** Returns the body of a request to the API; an empty object for other requests. */
    public JsonNode json() {
        return json;
    }

    /** Returns all values of this name, such as those of several checkboxes or of a JSON array. */
    public List<String> all(String name) {
        var all = values.getOrDefault(name, List.of());
        // PostgreSQL refuses it in any text.
        if (all.stream().anyMatch(value -> value.indexOf(0) >= 0))
            throw Refusal.badRequest("The value of " + name + " contains the character NUL.", "Remove it.");
        return all;
    }

    /** Returns the value; null if it is absent or empty. */
    public @Nullable String optional(String name) {
        var all = all(name);
        return all.isEmpty() || all.getFirst().isEmpty() ? null : all.getFirst();
    }

    public String text(String name) {
        var value = optional(name);
        if (value == null) throw Refusal.badRequest("The value of " + name + " is missing.", "Give one.");
        return value;
    }

    public long number(String name) {
        return read(name, "a whole number", Long::valueOf);
    }

    public long number(String name, long otherwise) {
        return optional(name) == null ? otherwise : number(name);
    }

    public UUID uuid(String name) {
        return read(name, "a UUID", UUID::fromString);
    }

    public Instant instant(String name) {
        return read(name, "a time such as 2026-01-31T12:00:00Z", Instant::parse);
    }

    /** Returns whether a checkbox is ticked or a field is true. */
    public boolean flag(String name) {
        return optional(name) != null
                && read(name, "true or false", value -> switch (value) {
                    case "true", "on", "1" -> true;
                    case "false", "0" -> false;
                    default -> throw new IllegalArgumentException();
                });
    }

    /** Returns the constant that a word such as {@code timed-out} names; null if the value is absent. */
    public <E extends Enum<E>> @Nullable E choice(String name, Class<E> type) {
        if (optional(name) == null) return null;
        var words = Arrays.stream(type.getEnumConstants())
                .map(each -> each.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .collect(Collectors.joining(", "));
        return read(
                name,
                "one of " + words,
                value -> Enum.valueOf(type, value.toUpperCase(Locale.ROOT).replace('-', '_')));
    }

    private <T> T read(String name, String expected, Function<String, T> parser) {
        try {
            return parser.apply(text(name));
        } catch (IllegalArgumentException | DateTimeParseException e) {
            throw Refusal.badRequest("The value of " + name + " must be " + expected + ".", "Correct it.");
        }
    }

    public Services services() {
        return context.services();
    }

    /** Returns the service that the value {@code service} names, or ends the request with 404 or 503. */
    public Service service() {
        var name = text("service");
        return services()
                .named(name)
                .orElseThrow(() -> Refusal.notFound(
                        "There is no service " + name + ".",
                        services().names().isEmpty()
                                ? "No schema has the tables of Tidings."
                                : "Choose one of: "
                                        + String.join(", ", services().names()) + "."));
    }

    /** Returns the value {@code service} as {@link View#nameOf} shows it, for a sentence. */
    public String shownService() {
        return view.nameOf(text("service"));
    }

    /** Asks the service that the value {@code service} names, or all services if there is no such value. */
    public <T> Answers<T> ask(Services.Question<T> question) {
        if (optional("service") == null) return services().ask(question);
        try {
            return services().ask(service(), question);
        } catch (OutageException e) {
            return new Answers<>(List.of(), List.of(e.outage()));
        }
    }

    /**
     * Does the same as {@link #ask} for a page that polls. All its tabs share an answer that is costly, so the question
     * must depend on nothing but the address: not on the user.
     */
    public <T> Answers<T> askShared(Services.Question<T> question) {
        return context.sharedAnswers().of(view.here(), view.isPoll(), () -> ask(question));
    }

    /** Returns the row for the audit trail, with the user's name and the value {@code why}. */
    public Action action(String what, String about) {
        return new Action(user().name(), what, about, why());
    }

    /** Returns the user's reason for an action; empty if there is none. */
    public String why() {
        var why = optional("why");
        if (why != null && why.length() > LONGEST_REASON)
            throw Refusal.badRequest("The reason is longer than " + LONGEST_REASON + " characters.", "Shorten it.");
        return why == null ? "" : why.strip();
    }

    /** Renders a template whose parameters are {@code view} and {@code model}. */
    public Response page(String template, Object model) {
        return view.render(template, model);
    }

    /** @param address relative to the console's root, as {@link Links#to} returns it */
    public Response redirect(String address) {
        return Response.redirect(view.root() + (address.startsWith("./") ? address.substring(2) : address));
    }

    /** Ends a form's action: the browser loads the address, and that page shows the notice. */
    public Response done(String address, String notice) {
        var parts = address.split("#", 2);
        return redirect(parts[0] + (parts[0].contains("?") ? "&" : "?") + View.NOTICE + "="
                + Seals.notice(user(), notice) + (parts.length == 2 ? "#" + parts[1] : ""));
    }
}
