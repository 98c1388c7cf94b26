package dev.tidings.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.console.web.Probe;
import dev.tidings.fixtures.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.convert.DurationStyle;
import tools.jackson.databind.json.JsonMapper;

/** The manifests fit the real properties, ports and paths. {@link DeploymentTest} runs them. */
class ManifestsTest {

    @ParameterizedTest
    @ValueSource(strings = {"orders", "tidings-console"})
    void each_variable_is_one_that_the_application_reads(String name) throws IOException {
        var known = propertiesAsVariables();
        if (name.equals("tidings-console")) {
            known.addAll(List.of("TIDINGS_DATABASE_URL", "TIDINGS_DATABASE_USER", "TIDINGS_DATABASE_PASSWORD"));
            known.addAll(placeholdersOfTheExample());
        }

        assertThat(Manifests.variables(Manifests.containers("Deployment", name).getFirst())
                        .keySet())
                .isSubsetOf(known);
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "tidings-console"})
    void probes_and_the_service_reach_the_port_on_which_the_application_listens(String name) {
        var deployment = Manifests.of("Deployment", name);
        var container = Manifests.containers("Deployment", name).getFirst();
        var port = container.at("/ports/0");
        var service = Manifests.of("Service", name).path("spec");

        assertThat(Manifests.variables(container))
                .containsEntry("SERVER_PORT", port.path("containerPort").asString());
        assertThat(container.findValues("httpGet"))
                .hasSize(3)
                .allMatch(probe -> probe.path("port").equals(port.path("name")));
        assertThat(service.at("/ports/0/targetPort")).isEqualTo(port.path("name"));
        assertThat(service.path("selector")).isEqualTo(deployment.at("/spec/template/metadata/labels"));
    }

    @Test
    void the_console_gets_all_that_the_example_needs_and_is_probed_at_its_path() throws IOException {
        var container = Manifests.containers("Deployment", "tidings-console").getFirst();

        assertThat(Manifests.variables(container).keySet()).containsAll(placeholdersOfTheExample());
        assertThat(container.findValuesAsString("path")).containsOnly("/tidings/" + Probe.PATH);
    }

    @Test
    void the_audit_has_the_databases_of_the_console() {
        var audit = Manifests.containers("CronJob", "tidings-audit").getFirst();

        assertThat(Manifests.variables(
                        Manifests.containers("Deployment", "tidings-console").getFirst()))
                .containsAllEntriesOf(Manifests.variables(audit));
    }

    @Test
    void the_grace_period_outlasts_the_shutdown() {
        var container = Manifests.containers("Deployment", "orders").getFirst();
        var variables = Manifests.variables(container);
        var phase =
                DurationStyle.detectAndParse(variables.getOrDefault("SPRING_LIFECYCLE_TIMEOUT_PER_SHUTDOWN_PHASE", ""));

        assertThat(DurationStyle.detectAndParse(variables.getOrDefault("TIDINGS_DRAIN_TIMEOUT", "")))
                .isLessThan(phase);
        assertThat(Manifests.of("Deployment", "orders")
                        .findValue("terminationGracePeriodSeconds")
                        .asLong())
                .isGreaterThan(container.at("/lifecycle/preStop/sleep/seconds").asLong() + 2 * phase.toSeconds());
    }

    @Test
    void the_autoscaler_finds_its_deployment_and_its_secret() {
        var scaler = Manifests.of("ScaledObject", "orders").path("spec");
        var login = Manifests.of(
                        "TriggerAuthentication",
                        scaler.at("/triggers/0/authenticationRef/name").asString())
                .at("/spec/secretTargetRef/0");

        assertThat(Manifests.containers(
                        "Deployment", scaler.at("/scaleTargetRef/name").asString()))
                .hasSize(1);
        assertThat(Manifests.of("Secret", login.path("name").asString())
                        .path("stringData")
                        .propertyNames())
                .contains(login.path("key").asString());
    }

    private static List<String> placeholdersOfTheExample() throws IOException {
        var settings = Files.readString(Checkout.file("examples/console/src/main/resources/application.yml"));
        return Pattern.compile("\\$\\{(\\w+)}")
                .matcher(settings)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private static Set<String> propertiesAsVariables() throws IOException {
        var variables = new HashSet<String>();
        var files = ManifestsTest.class.getClassLoader().getResources("META-INF/spring-configuration-metadata.json");
        while (files.hasMoreElements())
            try (var file = files.nextElement().openStream()) {
                for (var property : JsonMapper.shared().readTree(file).path("properties"))
                    if (!property.has("deprecation"))
                        variables.add(property.path("name")
                                .asString()
                                .toUpperCase(Locale.ROOT)
                                .replaceAll("[.-]", "_"));
            }
        return variables;
    }
}
