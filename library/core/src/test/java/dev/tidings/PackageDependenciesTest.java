package dev.tidings;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import dev.tidings.internal.bridge.BrokerSink;
import dev.tidings.internal.saga.SagaDefinition;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.internal.transaction.JdbcTransactions;
import dev.tidings.saga.Saga;
import dev.tidings.spi.Broker;
import dev.tidings.spi.BrokerAdmin;
import dev.tidings.spi.Transactions;
import dev.tidings.spi.store.Store;

/**
 * Dependencies point one way: the API ← the interfaces of adapters (spi) ← the engines (internal) ← {@link Tidings}.
 */
@AnalyzeClasses(packages = "dev.tidings", importOptions = ImportOption.DoNotIncludeTests.class)
class PackageDependenciesTest {

    private static final String ROOT = "dev.tidings";

    /**
     * Each package is a slice. The composition root is a slice of its own, although it is in the package of the API.
     */
    private static final SliceAssignment PACKAGES = new SliceAssignment() {
        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            return SliceIdentifier.of(isCompositionRoot(type) ? "composition root" : type.getPackageName());
        }

        @Override
        public String getDescription() {
            return "packages, and the composition root";
        }
    };

    private static boolean isCompositionRoot(JavaClass type) {
        return type.getName().equals(Tidings.class.getName())
                || type.getName().startsWith(Tidings.class.getName() + "$");
    }

    @ArchTest
    static final ArchRule packages_form_no_cycle = slices().assignedFrom(PACKAGES)
            .should()
            .beFreeOfCycles()
            // A static factory of an interface names its implementation.
            .ignoreDependency(type(Subscription.class), type(QueueSubscription.class))
            .ignoreDependency(type(Sink.class), type(BrokerSink.class))
            .ignoreDependency(type(Sink.class), type(Broker.class))
            .ignoreDependency(type(Transactions.class), type(JdbcTransactions.class))
            .ignoreDependency(type(Saga.class), type(SagaDefinition.class))
            // An adapter hands its internal parts to the engines.
            .ignoreDependency(type(Store.class), type(StoreParts.class))
            .ignoreDependency(type(BrokerAdmin.class), resideInAPackage(ROOT + ".internal.broker"));

    @ArchTest
    static final ArchRule only_the_composition_root_sees_the_composition_root = noClasses()
            .that()
            .doNotBelongToAnyOf(Tidings.class)
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(Tidings.class);

    @ArchTest
    static final ArchRule core_depends_on_nothing_but_jdk_and_logging = classes()
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    ROOT + "..",
                    "java..",
                    "javax.sql..",
                    "javax.crypto..",
                    "jdk.management",
                    "org.slf4j..",
                    "org.jspecify..");
}
