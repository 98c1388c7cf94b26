package dev.tidings.e2e.repository;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.tidings.fixtures.Checkout;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.spring.TidingsAutoConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The packages within the adapters and the starter. Core has its own test. */
@AnalyzeClasses(packages = "dev.tidings", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("faults")
class PackagesTest {

    private static final int MOST_FILES = 50;

    @ArchTest
    static final ArchRule internal_packages_form_no_cycle =
            slices().matching("dev.tidings.(*).internal.(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule jdbc_knows_no_feature = noClasses()
            .that()
            .resideInAPackage("..postgres.internal.jdbc")
            .should()
            .dependOnClassesThat(
                    resideInAPackage("..postgres.internal..").and(resideOutsideOfPackage("..postgres.internal.jdbc")));

    /** A logger may have the name of such a class. */
    @ArchTest
    static final ArchRule no_part_of_postgres_calls_the_classes_that_assemble_it = noClasses()
            .that()
            .resideInAPackage("..postgres.internal..")
            .should()
            .accessClassesThat()
            .belongToAnyOf(PostgresStore.class, PostgresBroker.class, Migrations.class);

    @ArchTest
    static final ArchRule no_part_of_the_starter_knows_the_auto_configuration = noClasses()
            .that()
            .resideInAPackage("dev.tidings.spring.internal..")
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(TidingsAutoConfiguration.class);

    @ArchTest
    static final ArchRule the_starter_uses_the_amqp_client_only_for_rabbitmq =
            onlyIn("rabbitmq", "com.rabbitmq..", "org.springframework..amqp..");

    @ArchTest
    static final ArchRule the_starter_uses_the_kafka_client_only_for_kafka =
            onlyIn("kafka", "org.apache.kafka..", "org.springframework..kafka..", "dev.tidings.kafka..");

    private static ArchRule onlyIn(String transport, String... client) {
        return noClasses()
                .that()
                .resideInAPackage("dev.tidings.spring..")
                .and()
                .resideOutsideOfPackages("dev.tidings.spring.internal." + transport, "dev.tidings.spring.test..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(client);
    }

    @Test
    void no_package_but_the_api_of_core_is_crowded() throws IOException {
        var files = new TreeMap<Path, Integer>();
        for (var module : Checkout.modules()) {
            if (!Files.isDirectory(module.resolve("src"))) continue;
            try (var all = Files.walk(module.resolve("src"))) {
                all.filter(file -> file.toString().endsWith(".java"))
                        .forEach(file -> files.merge(requireNonNull(file.getParent()), 1, Integer::sum));
            }
        }
        assertThat(files.remove(Checkout.module("core").resolve("src/main/java/dev/tidings")))
                .isPositive();

        files.values().removeIf(count -> count <= MOST_FILES);

        assertThat(files).as("packages with more than %d files", MOST_FILES).isEmpty();
    }
}
