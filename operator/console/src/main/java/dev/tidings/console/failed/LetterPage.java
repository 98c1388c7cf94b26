package dev.tidings.console.failed;

import dev.tidings.console.web.Call;
import dev.tidings.operations.failed.EditableBody;
import dev.tidings.operations.failed.Letter;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * One dead letter.
 *
 * @param content null for a user who may not read bodies
 */
public record LetterPage(String service, Letter letter, Letter.@Nullable Content content, Letter.Behind behind) {

    static LetterPage of(Call call) throws SQLException {
        var service = call.service();
        var content = call.mayRead() ? LetterCalls.content(call) : null;
        var letter = content == null ? LetterCalls.letter(call) : content.letter();
        return new LetterPage(service.name(), letter, content, letter.behind(service));
    }

    public String address() {
        return "failed/" + service + "/" + letter.facts().id();
    }

    /** Returns why the body cannot be edited here, or null. */
    public @Nullable String obstacle() {
        return content == null ? null : EditableBody.obstacle(content);
    }
}
