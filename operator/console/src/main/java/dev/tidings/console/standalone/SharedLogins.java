package dev.tidings.console.standalone;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.console.web.Refusal;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.Seals;
import dev.tidings.console.web.User;
import dev.tidings.operations.services.ConsoleNotes;
import dev.tidings.operations.services.Outage;
import dev.tidings.operations.services.OutageException;
import dev.tidings.operations.services.Services;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Links and sessions that hold on each console with the same token and databases. Thread-safe.
 *
 * <p>A secret names the person and the role, and the token seals it. So a service that can write to its own tables
 * cannot make a login. A note with the secret's digest says that the link is unused, or that the session still lasts.
 */
final class SharedLogins implements LoginStore {

    private static final String LINK = "link";
    private static final String SESSION = "session";

    private final Services services;
    private final String token;
    private final Role highest;

    /** @param service has the note */
    private record Claim(String service, Role role, String name) {}

    private interface Call<T> {
        T on(ConsoleNotes notes) throws SQLException;
    }

    /** @param highest limits the logins that a console with a higher role has made */
    SharedLogins(Services services, String token, Role highest) {
        this.highest = highest;
        this.services = services;
        this.token = token;
    }

    @Override
    public String invite(String name, Role role) {
        var usable = services.ask(service -> new ConsoleNotes(service).areUsable());
        for (var each : usable.answers())
            if (each.value()) return add(LINK, new Claim(each.service().name(), role, name), Logins.LINK_LIFE);
        if (!usable.outages().isEmpty()) throw unavailable(usable.outages().getFirst());
        throw new Refusal(
                503,
                "The console may not write to the table operator_note of any service, so it cannot share logins.",
                "Migrate the tables, and grant the console's role select, insert, update and delete on that table.");
    }

    @Override
    public @Nullable String redeem(String key) {
        var claim = open(LINK, key);
        if (claim == null || !ask(claim, notes -> notes.remove(noteOf(key)))) return null;
        return add(SESSION, claim, Logins.SESSION_LIFE);
    }

    @Override
    public @Nullable User user(String secret) {
        var claim = open(SESSION, secret);
        if (claim == null || !ask(claim, notes -> notes.read(noteOf(secret)) != null)) return null;
        return new User(claim.name(), highest.includes(claim.role()) ? claim.role() : highest, secret);
    }

    @Override
    public void end(String secret) {
        var claim = open(SESSION, secret);
        if (claim != null) ask(claim, notes -> notes.remove(noteOf(secret)));
    }

    private String add(String purpose, Claim claim, Duration life) {
        var lines = String.join(
                "\n",
                UUID.randomUUID().toString(),
                claim.service(),
                claim.role().name(),
                claim.name());
        var secret = Seals.seal(token, purpose, lines.getBytes(UTF_8));
        boolean isNoted = ask(claim, notes -> {
            notes.write(noteOf(secret), "", life);
            return true;
        });
        if (!isNoted) throw new Refusal(503, "The service " + claim.service() + " has gone.", "Try again.");
        return secret;
    }

    private @Nullable Claim open(String purpose, String secret) {
        var content = Seals.open(token, purpose, secret);
        if (content == null) return null;
        var lines = new String(content, UTF_8).split("\n", 4);
        return new Claim(lines[1], Role.valueOf(lines[2]), lines[3]);
    }

    /** Returns false if no database has the service any more. */
    private boolean ask(Claim claim, Call<Boolean> call) {
        try {
            var service = services.named(claim.service());
            return service.isPresent() && call.on(new ConsoleNotes(service.get()));
        } catch (SQLException e) {
            throw unavailable(services.outage("service " + claim.service(), e));
        } catch (OutageException e) {
            throw unavailable(e.outage());
        }
    }

    private static String noteOf(String secret) {
        return "login " + Logins.digest(secret);
    }

    private static Refusal unavailable(Outage outage) {
        return new Refusal(
                503,
                "The console cannot reach its logins. " + outage.about() + ": " + outage.reason(),
                outage.remedy() + " A new link uses another database, if one answers.");
    }
}
