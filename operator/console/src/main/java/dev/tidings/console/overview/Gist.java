package dev.tidings.console.overview;

import dev.tidings.operations.doctor.Finding;
import dev.tidings.operations.text.Sentences;
import java.util.regex.Pattern;

/** The text of a finding in a few short sentences. The finding's page has the details. */
public final class Gist {

    private static final int LONGEST = 320;

    private static final Pattern PACKAGE =
            Pattern.compile("(?<![\\w.])(?:[a-z]\\w{0,40}\\.){1,12}(?=[A-Z]\\w*(?:Exception|Error)\\b)");

    /** The doctor prints such a text behind its subject. */
    private static final Pattern WITHOUT_SUBJECT = Pattern.compile("^(?=(?:is|has|does|lacks|cannot) )");

    private Gist() {}

    public static String of(Finding finding) {
        var text = finding.origin().sentences();
        if (text.isEmpty()) text = WITHOUT_SUBJECT.matcher(finding.what()).replaceFirst("It ");
        return sentence(finding.page() == null ? text : PACKAGE.matcher(text).replaceAll(""));
    }

    /** Shortens the text and ends it with a full stop. The stylesheet gives it a capital letter. */
    public static String sentence(String text) {
        return Sentences.shortened(text.endsWith(".") ? text : text + ".", LONGEST);
    }
}
