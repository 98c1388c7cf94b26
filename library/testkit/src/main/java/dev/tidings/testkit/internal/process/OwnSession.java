package dev.tidings.testkit.internal.process;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Programs in a session of their own. Signals to this JVM's process group do not reach them, and Linux can give each
 * session its own share of the CPUs.
 */
public final class OwnSession {

    private static final Path SETSID = Path.of("/usr/bin/setsid");

    private OwnSession() {}

    /** Prepares a process that is the program itself. Without {@code setsid}, it runs in this JVM's session. */
    public static ProcessBuilder of(List<String> command) {
        var words = new ArrayList<>(command);
        if (Files.isExecutable(SETSID)) words.addFirst(SETSID.toString());
        return new ProcessBuilder(words);
    }
}
