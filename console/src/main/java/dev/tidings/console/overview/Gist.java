package dev.tidings.console.overview;

import dev.tidings.operations.doctor.Finding;
import java.util.regex.Pattern;

/** The doctor's text of a finding, without the details that only a command needs. The finding's page has them. */
public final class Gist {

    private static final Pattern PACKAGE =
            Pattern.compile("(?<![\\w.])(?:[a-z]\\w{0,40}\\.){1,12}(?=[A-Z]\\w*(?:Exception|Error)\\b)");
    private static final Pattern SAGAS =
            Pattern.compile("the latest: [-0-9a-f]{36} \\((.*?)\\)(?:$|, [-0-9a-f]{36} .*)", Pattern.DOTALL);

    private Gist() {}

    public static String of(Finding finding) {
        if (finding.page() == null) return finding.what();
        var text = PACKAGE.matcher(finding.what()).replaceAll("").replaceFirst("^is paused, so ", "");
        return SAGAS.matcher(text).replaceFirst("the latest because: $1");
    }
}
