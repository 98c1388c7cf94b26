package dev.tidings.shop.demo;

import java.io.PrintWriter;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.Ansi.IStyle;
import picocli.CommandLine.Help.Ansi.Style;

/** The demo's output. It is coloured on a terminal, unless {@code NO_COLOR} is set. Thread-safe. */
final class Screen {

    private static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS").withZone(ZoneId.systemDefault());
    private static final int LONGEST_CELL = 100;

    /** The queues that receive each type of event. The event feed does not see them. */
    private static final Map<String, String> QUEUES = Map.of(
            "user.created", "email.user.created.queue, email.recipients.queue",
            "order.placed", "saga.order",
            "order.reviewed", "saga.order.events",
            "order.confirmed", "email.order.queue",
            "order.rejected", "email.order.queue",
            "inventory.low", "email.inventory.low.queue");

    private final PrintWriter out;
    private final boolean colours;

    Screen(PrintWriter out, boolean colours) {
        this.out = out;
        this.colours = colours;
    }

    static Screen of(PrintWriter out) {
        return new Screen(out, Ansi.AUTO.enabled());
    }

    synchronized void line(String text) {
        out.println(text);
        out.flush();
    }

    void starting(String part) {
        line(paint(Style.faint, "starting " + part + " …"));
    }

    synchronized void loginLink(URI link) {
        line("");
        line(paint(Style.bold, "Open the console:") + " " + paint(Style.fg_cyan, link.toString()));
        line(paint(Style.faint, "The link logs in once. The console's login page prints a new one here."));
    }

    void listeners(List<Demo.Listener> listeners) {
        line("");
        for (var listener : listeners)
            line("  " + paint(Style.bold, pad(listener.name(), 17)) + " "
                    + paint(Style.fg_cyan, pad(listener.address(), 50)) + " " + paint(Style.faint, listener.note()));
        line("");
    }

    void invitation(Demo demo, boolean hasTraffic) {
        line("Register a user:");
        line(paint(
                Style.fg_green,
                "  curl -i " + demo.users() + " -H 'Content-Type: application/json'"
                        + " -d '{\"email\":\"ada@example.org\",\"name\":\"Ada Lovelace\"}'"));
        line((hasTraffic ? "Your events and the trouble of the traffic" : "Events")
                + " appear below. Ctrl-C stops the demo.");
        if (!hasTraffic) line("To see retries, dead letters and compensations, start it with --traffic.");
        line("");
    }

    void change(PartWatch.Change change) {
        line(now() + "  " + paint(change.isBack() ? Style.fg_green : Style.fg_red, change.text()));
    }

    void trouble(Traffic.Trouble trouble) {
        line(String.join(
                "  ", now(), paint(Style.fg_red, pad(trouble.kind(), 18)), printable(trouble.id()), trouble.text()));
    }

    private String now() {
        return paint(Style.faint, CLOCK.format(Instant.now()));
    }

    void event(SeenEvent event) {
        line(String.join(
                "  ",
                paint(Style.faint, CLOCK.format(event.time() == null ? event.seenAt() : event.time())),
                paint(Style.fg_yellow, pad(printable(event.type()), 18)),
                printable(event.id()),
                paint(Style.fg_magenta, "correlation=" + printable(event.correlationId())),
                paint(Style.fg_cyan, wayOf(event)),
                paint(Style.faint, ageOf(event.age()))));
    }

    void checks(List<Check> checks, Duration took) {
        line("");
        line(paint(Style.bold, "     " + pad("expected", 62) + " actual"));
        for (var check : checks)
            line((check.holds() ? paint(Style.fg_green, " ok  ") : paint(Style.fg_red, " NO  "))
                    + pad(check.expected(), 62) + " " + printable(check.happened()));
        line("");
        var held = checks.stream().filter(Check::holds).count();
        line(paint(
                        held == checks.size() ? Style.fg_green : Style.fg_red,
                        held + " of " + checks.size() + " as expected")
                + " in " + "%.1f s".formatted(took.toMillis() / 1000.0));
    }

    private static String wayOf(SeenEvent event) {
        var source = printable(event.source());
        var from = source.substring(source.lastIndexOf(':') + 1);
        var queue = QUEUES.get(event.type());
        return from + " → " + event.exchange() + (queue == null ? "" : " → " + queue);
    }

    private static String ageOf(@Nullable Duration age) {
        return age == null ? "age unknown" : "age " + age.toMillis() + " ms";
    }

    private String paint(IStyle style, String text) {
        return colours ? style.on() + text + style.off() : text;
    }

    private static String pad(String text, int width) {
        return text.length() >= width ? text : text + " ".repeat(width - text.length());
    }

    /** Shortens the text and removes control characters, which a terminal would obey. */
    private static String printable(String text) {
        var cut = text.length() <= LONGEST_CELL ? text : text.substring(0, LONGEST_CELL) + "…";
        return cut.isEmpty() ? "-" : cut.replaceAll("[\\p{Cc}\\p{Cf}]", "?");
    }

    /** An expectation and its result. */
    record Check(String expected, String happened, boolean holds) {}
}
