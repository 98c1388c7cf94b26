package dev.tidings.console.failed;

import static java.util.Objects.requireNonNullElse;

import dev.tidings.console.web.Call;
import dev.tidings.console.web.Refusal;
import dev.tidings.console.web.Response;
import dev.tidings.operations.failed.EditableBody;
import dev.tidings.operations.failed.Letter;
import dev.tidings.operations.failed.LetterActions.Outcome;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * The editor of a dead letter's body. After a refusal it shows the person's text again.
 *
 * @param content the letter as it is now; null if it is no dead letter any more
 * @param refusal why the text was refused, or null
 * @param isOutdated whether somebody else has changed the letter first
 */
public record EditPage(
        String service,
        long number,
        Letter.@Nullable Content content,
        Draft draft,
        @Nullable String refusal,
        boolean isOutdated) {

    private static final String TEMPLATE = "failed/edit.jte";

    /** The input of the person. */
    public record Draft(String text, String why) {}

    static Response open(Call call) throws SQLException {
        var content = LetterCalls.content(call);
        if (content.letter().facts().discarded() != null) throw LetterCalls.outdated(call);
        var obstacle = EditableBody.obstacle(content);
        if (obstacle != null) throw Refusal.badRequest(obstacle, "");
        return page(call, content, new Draft(EditableBody.of(content).text(), ""), null, false);
    }

    static Response submit(Call call) throws SQLException {
        long version = call.number("version");
        var draft = new Draft(requireNonNullElse(call.optional("body"), ""), Filters.why(call));
        var content = stillDead(call);
        if (content == null) return page(call, null, draft, null, true).status(409);
        Outcome outcome;
        try {
            outcome = LetterCalls.actions(call).edit(content, version, draft.text(), draft.why());
        } catch (IllegalArgumentException e) {
            return page(call, content, draft, e.getMessage(), false).status(400);
        }
        if (outcome == Outcome.OUTDATED)
            return page(call, stillDead(call), draft, null, true).status(409);
        return LetterCalls.done(
                call,
                content.letter(),
                outcome == Outcome.EDITED
                        ? "Replayed dead letter %d with your text. If it fails again, it returns to this list."
                        : "The text was unchanged, so dead letter %d was replayed as it was.");
    }

    private static Letter.@Nullable Content stillDead(Call call) throws SQLException {
        return Letter.withContent(call.service(), call.number("number"))
                .filter(content -> content.letter().facts().discarded() == null)
                .orElse(null);
    }

    private static Response page(
            Call call, Letter.@Nullable Content content, Draft draft, @Nullable String refusal, boolean isOutdated) {
        return call.page(
                TEMPLATE,
                new EditPage(call.service().name(), call.number("number"), content, draft, refusal, isOutdated));
    }

    public String address() {
        return "failed/" + service + "/" + number;
    }

    /** HTML drops a line feed directly after the start tag of a text area. This one is dropped in place of the text's. */
    public String textArea() {
        return "\n" + draft.text();
    }
}
