package dev.tidings.console.activity;

import dev.tidings.console.failed.Filters;
import dev.tidings.console.web.Call;
import dev.tidings.console.web.Refusal;
import dev.tidings.operations.Service;
import dev.tidings.operations.cause.LetterFilter;
import dev.tidings.operations.job.Selection;
import dev.tidings.operations.job.Verb;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The dead letters that a request chooses for a job.
 *
 * @param job the id of the job. A form carries it, so that a repeated POST finds the same job
 * @param fields the values of the request that make the choice
 */
public record Choice(
        Service service, Verb verb, LetterFilter filter, UUID job, List<Map.Entry<String, String>> fields) {

    private static final int MOST_IDS = 10_000;

    private static final List<String> NAMES = Stream.concat(
                    Stream.of("service", "verb", "all"), Filters.OF_LETTERS.stream())
            .toList();

    /** @param idsName the name of the value that lists the numbers of letters */
    static Choice of(Call call, String idsName) {
        var verb = call.choice("verb", Verb.class);
        if (verb == null) throw Refusal.badRequest("The value of verb is missing.", "Give replay or discard.");
        var filter = Filters.ofLetters(call);
        var ids = ids(call, idsName);
        if (ids != null) filter = new LetterFilter(filter.conditions().ids(ids), filter.cause());
        if (filter.equals(LetterFilter.ALL) && !call.flag("all")) throw nothingChosen();
        var fields = new ArrayList<Map.Entry<String, String>>();
        for (var name : NAMES) if (call.optional(name) != null) fields.add(Map.entry(name, call.text(name)));
        for (var id : call.all(idsName)) fields.add(Map.entry(idsName, id));
        var job = call.optional("job") == null ? UUID.randomUUID() : call.uuid("job");
        return new Choice(call.service(), verb, filter, job, fields);
    }

    public String about() {
        return Selection.inWords(filter);
    }

    private static @Nullable Set<Long> ids(Call call, String name) {
        var texts = call.all(name);
        // A script's empty list must not widen the choice to everything that the other conditions match.
        if (texts.isEmpty() && call.json().hasNonNull(name)) throw nothingChosen();
        if (texts.isEmpty()) return null;
        if (texts.size() > MOST_IDS)
            throw Refusal.badRequest("More than " + MOST_IDS + " numbers are chosen.", "Choose by a filter.");
        var ids = new HashSet<Long>();
        try {
            for (var text : texts) ids.add(Long.valueOf(text));
        } catch (NumberFormatException e) {
            throw Refusal.badRequest("Each value of " + name + " must be a whole number.", "Correct it.");
        }
        return ids;
    }

    private static Refusal nothingChosen() {
        return Refusal.badRequest(
                "Nothing is chosen.", "Tick some messages, or set a filter. For all dead letters, give all=true.");
    }
}
