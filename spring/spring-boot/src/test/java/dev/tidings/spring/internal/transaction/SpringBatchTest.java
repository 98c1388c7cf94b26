package dev.tidings.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Publisher;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Harbour;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.batch.core.BatchStatus;
import org.springframework.batch.core.job.JobExecution;
import org.springframework.batch.core.job.builder.JobBuilder;
import org.springframework.batch.core.job.parameters.JobParameters;
import org.springframework.batch.core.repository.JobRepository;
import org.springframework.batch.core.repository.support.ResourcelessJobRepository;
import org.springframework.batch.core.step.builder.ChunkOrientedStepBuilder;
import org.springframework.batch.core.step.builder.StepBuilder;
import org.springframework.batch.infrastructure.item.Chunk;
import org.springframework.batch.infrastructure.item.ExecutionContext;
import org.springframework.batch.infrastructure.item.ItemWriter;
import org.springframework.batch.infrastructure.item.support.ListItemReader;
import org.springframework.batch.infrastructure.support.transaction.ResourcelessTransactionManager;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** A step of Spring Batch publishes. By default, its transactions have no database. */
@Tag("faults")
class SpringBatchTest {

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    private final JobRepository jobs = new ResourcelessJobRepository();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_error_names_the_transaction_manager_of_the_step(boolean isBean) {
        database.under(harbour.application(), 6).run(context -> {
            var step = mooring(context, "Argo");
            if (isBean)
                step.transactionManager((PlatformTransactionManager) context.getAutowireCapableBeanFactory()
                        .initializeBean(new ResourcelessTransactionManager(), "batchTransactionManager"));

            assertThat(run(step).getAllFailureExceptions().getFirst())
                    .rootCause()
                    .hasMessageContainingAll("Spring Batch", ".transactionManager(")
                    .hasMessageNotContaining("Make the method");
        });
    }

    @Test
    void with_that_manager_a_failed_chunk_leaves_nothing_and_its_repetition_publishes_each_item_once() {
        database.under(harbour.application(), 6).run(context -> {
            var manager = context.getBean(PlatformTransactionManager.class);

            var failed =
                    run(mooring(context, "Argo", "Beagle", "Calypso", "Vasa").transactionManager(manager));
            assertThat(failed.getStatus()).isEqualTo(BatchStatus.FAILED);
            run(mooring(context, "Calypso", "Dawn").transactionManager(manager));

            assertThat(database.berths()).containsExactly("Argo", "Beagle", "Calypso", "Dawn");
            assertThat(harbour.entriesAfterAll(database)).containsExactlyInAnyOrderElementsOf(database.berths());
        });
    }

    @Test
    void with_that_manager_a_step_that_skips_an_item_publishes_the_others_once() {
        database.under(harbour.application(), 6).run(context -> {
            run(mooring(context, "Argo", "Vasa", "Beagle")
                    .transactionManager(context.getBean(PlatformTransactionManager.class))
                    .faultTolerant()
                    .skip(IllegalArgumentException.class)
                    .skipLimit(1));

            assertThat(database.berths()).containsExactly("Argo", "Beagle");
            assertThat(harbour.entriesAfterAll(database)).containsExactlyInAnyOrder("Argo", "Beagle");
        });
    }

    @Test
    void a_nested_writer_publishes_each_item_once_although_a_retry_stays_in_the_transaction_of_its_chunk() {
        database.under(harbour.application(), 6).withBean(StumblingWriter.class).run(context -> {
            run(mooring(context, "Argo", "Beagle")
                    .writer(context.getBean(StumblingWriter.class))
                    .transactionManager(context.getBean(PlatformTransactionManager.class))
                    .faultTolerant()
                    .retry(IllegalArgumentException.class)
                    .retryLimit(1));

            assertThat(database.berths()).containsExactly("Argo", "Beagle");
            assertThat(harbour.entriesAfterAll(database)).containsExactlyInAnyOrder("Argo", "Beagle");
        });
    }

    static class StumblingWriter implements ItemWriter<String> {
        private final ApplicationContext context;
        private boolean hasFailed;

        StumblingWriter(ApplicationContext context) {
            this.context = context;
        }

        @Override
        @Transactional(propagation = Propagation.NESTED)
        public void write(Chunk<? extends String> chunk) {
            for (var ship : chunk) moor(context, ship);
            if (hasFailed) return;
            hasFailed = true;
            throw new IllegalArgumentException("stumbled");
        }
    }

    private static void moor(ApplicationContext context, String ship) {
        if (ship.equals("Vasa")) throw new IllegalArgumentException("sunk");
        context.getBean(JdbcClient.class)
                .sql("insert into berth values (?)")
                .param(ship)
                .update();
        context.getBean(Publisher.class).publish(new LogWritten(ship));
    }

    private ChunkOrientedStepBuilder<String, String> mooring(ApplicationContext context, String... ships) {
        return new StepBuilder("moor", jobs)
                .<String, String>chunk(2)
                .reader(new ListItemReader<>(List.of(ships)))
                .writer(chunk -> chunk.forEach(ship -> moor(context, ship)));
    }

    private JobExecution run(ChunkOrientedStepBuilder<String, String> step) throws Exception {
        var job = new JobBuilder("arrivals", jobs).start(step.build()).build();
        var parameters = new JobParameters();
        var execution = jobs.createJobExecution(
                jobs.createJobInstance(job.getName(), parameters), parameters, new ExecutionContext());
        job.execute(execution);
        return execution;
    }
}
