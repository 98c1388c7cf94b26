package dev.tidings.cli.unhandled;

import dev.tidings.cli.access.Store;
import dev.tidings.cli.text.AgeConverter;
import dev.tidings.deadletter.UnhandledFilter;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options that choose messages. */
final class MessageSelection {

    @Parameters(
            paramLabel = "ID",
            converter = MessageNumbers.class,
            description = "Numbers of messages, as list prints them. Default: any.")
    private @Nullable Set<Long> ids;

    @Option(names = "--queue", paramLabel = "NAME", description = "Only this queue.")
    private @Nullable String queue;

    @Option(names = "--type", paramLabel = "TYPE", description = "Only this type, for example user.created.")
    private @Nullable String type;

    @Option(names = "--subject", paramLabel = "SUBJECT", description = "Only this subject.")
    private @Nullable String subject;

    @Option(names = "--reason", paramLabel = "CODE", description = "Only this reason, for example handler-failed.")
    private @Nullable String reason;

    @Option(
            names = "--exception",
            paramLabel = "CLASS",
            description = "Only failures by this exception, with or without its package.")
    private @Nullable String exception;

    @Option(
            names = "--older-than",
            paramLabel = "AGE",
            converter = AgeConverter.class,
            description = "Last failure older than this age, for example 90s, 10m, 2h or 7d.")
    private @Nullable Duration olderThan;

    @Option(
            names = "--younger-than",
            paramLabel = "AGE",
            converter = AgeConverter.class,
            description = "Last failure newer than this age.")
    private @Nullable Duration youngerThan;

    UnhandledFilter filter() {
        return UnhandledFilter.ALL
                .ids(ids)
                .queue(queue)
                .type(type)
                .subject(subject)
                .reason(reason)
                .exception(exception)
                .olderThan(olderThan)
                .youngerThan(youngerThan);
    }

    /** Returns the filter for a verb that changes messages. Such a verb changes all of them only with {@code --all}. */
    UnhandledFilter filter(Store store, boolean all) {
        var filter = filter();
        requireChoice(store, all, filter.equals(UnhandledFilter.ALL));
        return filter;
    }

    static void requireChoice(Store store, boolean all, boolean isUnfiltered) {
        if (all == isUnfiltered) return;
        throw store.wrong(
                all
                        ? "--all cannot be combined with an ID or a filter."
                        : "Choose messages: by their numbers, with filters such as --queue, or with --all.");
    }
}
