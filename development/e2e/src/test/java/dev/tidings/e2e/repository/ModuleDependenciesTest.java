package dev.tidings.e2e.repository;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.tidings.operations.Service;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.Statement;
import javax.sql.DataSource;

/** Adapters depend on core but not on each other. Libraries do not depend on applications. */
@AnalyzeClasses(packages = "dev.tidings", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("faults")
class ModuleDependenciesTest {

    private static final String[] CORE = {
        "dev.tidings",
        "dev.tidings.deadletter..",
        "dev.tidings.eventstore..",
        "dev.tidings.internal..",
        "dev.tidings.saga..",
        "dev.tidings.spi.."
    };

    @ArchTest
    static final ArchRule core_knows_no_adapter = noClasses()
            .that()
            .resideInAnyPackage(CORE)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "dev.tidings.json..",
                    "dev.tidings.rabbitmq..",
                    "dev.tidings.kafka..",
                    "dev.tidings.postgres..",
                    "dev.tidings.testkit..",
                    "dev.tidings.embedded..",
                    "dev.tidings.spring..",
                    "dev.tidings.shop..");

    @ArchTest
    static final ArchRule the_shop_uses_only_the_public_api_but_to_start_the_console = noClasses()
            .that()
            .resideInAPackage("dev.tidings.shop..")
            .and()
            .doNotHaveSimpleName("DemoConsole")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("dev.tidings..internal..", "dev.tidings.operations..", "dev.tidings.console..");

    @ArchTest
    static final ArchRule json_knows_no_other_adapter = noClasses()
            .that()
            .resideInAPackage("dev.tidings.json..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "dev.tidings.rabbitmq..",
                    "dev.tidings.kafka..",
                    "dev.tidings.postgres..",
                    "dev.tidings.testkit..",
                    "dev.tidings.embedded..",
                    "dev.tidings.spring..");

    @ArchTest
    static final ArchRule rabbitmq_knows_no_other_adapter = noClasses()
            .that()
            .resideInAPackage("dev.tidings.rabbitmq..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "dev.tidings.json..",
                    "dev.tidings.postgres..",
                    "dev.tidings.testkit..",
                    "dev.tidings.embedded..",
                    "dev.tidings.spring..");

    @ArchTest
    static final ArchRule extensions_of_core_know_no_adapter = noClasses()
            .that()
            .resideInAnyPackage("dev.tidings.resilience4j..", "dev.tidings.micrometer..", "dev.tidings.opentelemetry..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "dev.tidings.json..",
                    "dev.tidings.postgres..",
                    "dev.tidings.rabbitmq..",
                    "dev.tidings.kafka..",
                    "dev.tidings.testkit..",
                    "dev.tidings.embedded..",
                    "dev.tidings.spring..");

    @ArchTest
    static final ArchRule kafka_knows_no_other_adapter = noClasses()
            .that()
            .resideInAPackage("dev.tidings.kafka..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "dev.tidings.json..",
                    "dev.tidings.rabbitmq..",
                    "dev.tidings.postgres..",
                    "dev.tidings.operations..",
                    "dev.tidings.spring..");

    @ArchTest
    static final ArchRule postgres_knows_no_other_adapter = noClasses()
            .that()
            .resideInAPackage("dev.tidings.postgres..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "dev.tidings.json..",
                    "dev.tidings.rabbitmq..",
                    "dev.tidings.kafka..",
                    "dev.tidings.testkit..",
                    "dev.tidings.embedded..",
                    "dev.tidings.spring..");

    @ArchTest
    static final ArchRule operations_knows_none_of_its_faces = noClasses()
            .that()
            .resideInAPackage("dev.tidings.operations..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "dev.tidings.cli..", "dev.tidings.console..", "dev.tidings.spring..", "picocli..", "gg.jte..");

    @ArchTest
    static final ArchRule only_the_faces_know_operations = noClasses()
            .that()
            .resideInAnyPackage(CORE)
            .or()
            .resideInAnyPackage("dev.tidings.json..", "dev.tidings.postgres..", "dev.tidings.rabbitmq..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("dev.tidings.operations..", "dev.tidings.console..");

    @ArchTest
    static final ArchRule the_console_has_no_sql = noClasses()
            .that()
            .resideInAPackage("dev.tidings.console..")
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(
                    Connection.class, Statement.class, PreparedStatement.class, ResultSet.class, DataSource.class)
            .orShould()
            .callMethodWhere(target(owner(type(Service.class))).and(target(nameMatching("query|update"))));

    @ArchTest
    static final ArchRule no_library_depends_on_an_application = noClasses()
            .that()
            .resideOutsideOfPackage("dev.tidings.shop..")
            .and()
            .resideOutsideOfPackage("dev.tidings.embedded..")
            .and()
            .resideOutsideOfPackages("dev.tidings.torture..", "dev.tidings.e2e..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "dev.tidings.shop..", "dev.tidings.torture..", "dev.tidings.e2e..", "dev.tidings.embedded..");
}
