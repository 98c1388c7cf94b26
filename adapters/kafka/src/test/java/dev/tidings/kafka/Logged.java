package dev.tidings.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

public final class Logged {
    private Logged() {}

    /** Returns the log of all threads. */
    public static String during(Runnable step) {
        var log = new ByteArrayOutputStream();
        var original = System.err;
        System.setErr(new PrintStream(log, true, UTF_8));
        try {
            step.run();
        } finally {
            System.setErr(original);
        }
        return log.toString(UTF_8);
    }
}
