package dev.tidings.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.EventType;
import dev.tidings.contracts.ContractFolder;
import dev.tidings.fixtures.Surface;
import dev.tidings.json.CloudEventsJson;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import tools.jackson.databind.json.JsonMapper;

/** Scripts that were written for a release keep working. */
@ExtendWith(Parts.Extension.class)
@Tag("faults")
class ReleasedCommandsTest {

    private static final Set<String> CODES =
            Set.of("code", "outcome", "phase", "severity", "state", "status", "verdict");

    /** Calls on one schema, in this order. Their text names them in the frozen files, so only add to them. */
    private static final List<String> CALLS = """
        doctor --queue absent.queue --json
        explain m1
        explain nothing
        find m1 --json
        trends --json
        contracts can-publish FOLDER bell.rung 1.0.0 --json
        contracts retire absent.queue
        dlq list --limit 1 --json
        dlq list --group --json
        dlq list --queue absent.queue
        dlq show 1 --json
        dlq show 99
        dlq export
        dlq replay 1 --dry-run --json
        dlq discard 2 --because test --dry-run --json
        dlq discard 2 --because test --json
        dlq list --discarded --json
        retries list --limit 1 --json
        retries now 3 --json
        retries cancel 3 --because test --json
        retries cancel 99 --because test
        dlq replay 1 --stop-above 100 --json
        dlq replay 99
        dlq replay
        saga list --json
        saga show --name order --key o-7 --json
        saga show --name order --key nothing
        saga resume --name order --key o-7 --because test --json
        saga skip --name order --key o-7 --because test --json
        saga retry --name order --key o-7 --because test --json
        saga cancel --name order --key o-7 --because test --json
        subscriptions pause mails.queue --because test
        subscriptions pause mails.queue --because again
        subscriptions list --json
        subscriptions resume mails.queue
        subscriptions resume absent.queue
        events streams --json
        events read order/4711 --json
        events read order/nothing
        events tail --json
        events projections --json
        events retry orders order/4711
        events retry orders order/nothing
        events switch nothing
        events retire nothing
        events erase nobody
        queues list --json
        unrouted list --json
        audit --json
        schema
        """.lines().toList();

    @TempDir
    Path contracts;

    @EventType("bell.rung")
    record BellRung(String tower) {}

    @Test
    void released_verbs_and_flags_remain() throws IOException {
        var surface = new Surface("cli-flags");

        verbs("tidings", Launcher.commandLine(Map.of())).forEach(verb -> {
            var spec = verb.command().getCommandSpec();
            for (var option : spec.options()) addOption(surface, verb.name(), option);
            for (var place : spec.positionalParameters()) surface.add(verb.name(), "argument[" + place.index() + "]");
            // One more required argument breaks scripts, too.
            surface.add(verb.name(), "required=" + spec.requiredArgs().size());
        });

        surface.assertKeepsReleases();
    }

    @Test
    void released_exit_codes_and_json_fields_remain(Parts parts) throws IOException, SQLException {
        var surface = new Surface("cli-output");
        var schema = failedWork(parts);
        addEventsAndContracts(parts, schema);
        var operator = parts.operator();
        var stranger = parts.atDatabase().with("TIDINGS_DATABASE_PASSWORD", "wrong");

        for (var call : CALLS) add(surface, call, run(operator, call, schema));
        for (var call : List.of("doctor --json", "dlq list")) {
            add(surface, call + " (wrong password)", run(stranger, call, schema));
            add(surface, call + " (no environment)", run(Operator.withoutEnvironment(), call, schema));
        }
        add(surface, "dlq list (no tables)", run(operator, "dlq list", "absent"));
        add(
                surface,
                "doctor --json (no problem)",
                operator.with("TIDINGS_DATABASE_URL", "").doctor());

        surface.assertKeepsReleases();
    }

    @Test
    void each_verb_that_prints_json_is_among_the_calls() {
        assertThat(verbs("", Launcher.commandLine(Map.of())))
                .filteredOn(verb -> verb.command().getCommandSpec().findOption("--json") != null)
                .allSatisfy(verb -> assertThat(CALLS)
                        .anyMatch(call -> call.startsWith(verb.name().strip()) && call.endsWith("--json")));
    }

    private record Verb(String name, CommandLine command) {}

    private static Stream<Verb> verbs(String name, CommandLine command) {
        return Stream.concat(
                Stream.of(new Verb(name, command)),
                command.getSubcommands().entrySet().stream()
                        .flatMap(each -> verbs(name + " " + each.getKey(), each.getValue())));
    }

    private static void addOption(Surface surface, String verb, OptionSpec option) {
        for (var name : option.names()) {
            surface.add(verb, option.arity().max() == 0 ? name : name + "=VALUE");
            if (option.isMultiValue()) surface.add(verb, name + ":repeatable");
            if (option.defaultValue() != null) surface.add(verb, name + ":default=" + option.defaultValue());
        }
    }

    private Operator.Outcome run(Operator operator, String call, String schema) {
        return operator.run(Stream.of((call + " --schema " + schema).split(" "))
                .map(word -> word.equals("FOLDER") ? contracts.toString() : word)
                .toArray(String[]::new));
    }

    private static void add(Surface surface, String call, Operator.Outcome outcome) {
        surface.add(call, "exit=" + outcome.exitCode());
        if (!outcome.out().startsWith("{")) return;
        try (var reader = JsonMapper.shared().readerFor(Map.class).<Map<?, ?>>readValues(outcome.out())) {
            var objects = reader.readAll();
            for (var object : objects) surface.addJson(call, object, CODES);
            if (objects.size() == outcome.out().lines().count()) surface.add(call, "one-object-per-line");
        }
    }

    /** Returns a schema with dead letters, retries and a saga. Their optional columns have values. */
    private static String failedWork(Parts parts) throws SQLException {
        var schema = UnhandledRows.fresh(parts)
                .dead(
                        "m1",
                        "bell.rung",
                        "java.io.IOException",
                        "{\"dataschema\":\"urn:tidings:schema:bell.rung:1.0.0\"}")
                .dead("m2", "bell.cast", "java.io.IOException", "{}")
                .retry("m3", "bell.cast")
                .retry("m4", "bell.cast")
                .schema();
        parts.execute("""
            set search_path = %s;
            update unhandled set edited_body = body, properties = '{"headers": {}, "contentType": "application/json"}';
            update unhandled set body = '\\xff', edited_body = '\\xfe' where id = 2;
            insert into inbox_consumer (consumer, progress) values ('mails.queue', now());
            insert into saga (id, name, version, key, status, reason, state, correlation_id, due_at, progress)
            values (gen_random_uuid(), 'order', 1, 'o-7', 'STUCK', 'declined', '{}', 'c-1', now() + interval '1 hour',
                    '{"reason": "declined", "stuck_reason": "no refund", "steps": [{"name": "goods", "phase": "DONE", "commands": 1}]}');
            update saga set failures = 3, failed_at = now(), failure = 'no room';
            insert into saga_transition (saga, revision, at, cause, cause_id, from_status, to_status, steps, changed)
            select id, 0, now(), 'goods.refused', 'm9', 'COMPENSATING', 'STUCK', '', '{}' from saga
            """.formatted(schema));
        return schema;
    }

    private void addEventsAndContracts(Parts parts, String schema) throws SQLException {
        ContractFolder.at(contracts).acknowledge(CloudEventsJson.format(), BellRung.class);
        parts.execute("""
            set search_path = %s;
            select event_append(null, 'order', '4711', 0, array['a', 'b'], array['s', 's'],
                   array['order.placed', 'order.paid'], array['x:1.0.0', 'x:1.0.0'], array[now(), now()],
                   array['a', 'a'], array[null, 'a'], array['{}', '{}']);
            select event_projection_register('orders', 'orders', 1, true, false, '{}', '{}');
            update event_projection set owner = 'one', expires_at = now() + interval '1 hour';
            insert into event_parked values ('orders', 0, 'order', '4711', 2, 'no such customer', false)
            """.formatted(schema));
    }
}
