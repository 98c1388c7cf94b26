package dev.tidings.cli.text;

import dev.tidings.operations.AgeRange;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that select by the age of the last change. */
public final class AgeOptions {

    @Spec(Spec.Target.MIXEE)
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Option(
            names = "--older-than",
            paramLabel = "AGE",
            converter = AgeConverter.class,
            description = "Last change older than this age, for example 90s, 10m, 2h or 7d.")
    private @Nullable Duration olderThan;

    @Option(
            names = "--younger-than",
            paramLabel = "AGE",
            converter = AgeConverter.class,
            description = "Last change newer than this age.")
    private @Nullable Duration youngerThan;

    public AgeRange range() {
        try {
            return new AgeRange(youngerThan, olderThan);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()));
        }
    }
}
