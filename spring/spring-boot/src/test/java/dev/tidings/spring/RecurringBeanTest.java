package dev.tidings.spring;

import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.ConfigurationException;
import dev.tidings.Recurring;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.internal.monitoring.TidingsHealthIndicator;
import java.time.Instant;
import java.time.ZoneId;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.support.CronExpression;

class RecurringBeanTest {

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @Configuration(proxyBeanMethods = false)
    static class Watches {

        @Bean
        Recurring watch(@Value("${watch.cron}") String cron) {
            return Recurring.of(
                    "watch", cron, ZoneId.of("Europe/Berlin"), LogWritten.class, tick -> new LogWritten("all is well"));
        }

        @Bean
        Recurring sounding() {
            return Recurring.of("sounding", "* * * * * *", UTC, LogWritten.class, tick -> {
                throw new IllegalStateException("no answer from amqp://mate:secret@deck");
            });
        }
    }

    @Test
    void a_bean_is_published_and_one_that_fails_shows_in_the_health() {
        database.under(harbour.application(), 4)
                .withUserConfiguration(Watches.class)
                .withPropertyValues("watch.cron=* * * * * *")
                .run(context -> {
                    var indicator = context.getBean(TidingsHealthIndicator.class);

                    await().until(() -> harbour.entries().contains("all is well"));
                    var health = await().until(
                                    indicator::health, told -> told.getDetails().containsKey("failingTicks"));

                    assertThat(health.getStatus().getCode()).isEqualTo("ATTENTION");
                    assertThat(health.getDetails().get("failingTicks"))
                            .asString()
                            .contains("sounding=tick ", "no answer")
                            .doesNotContain("secret", "watch");
                });
    }

    @Test
    void without_daylight_saving_an_expression_has_the_same_ticks_as_in_spring() {
        var random = new SplittableRandom(1);
        int compared = 0;
        for (int i = 0; i < 500; i++) {
            var cron = expression(random);
            Recurring ours;
            try {
                ours = Recurring.of("any", cron, UTC, LogWritten.class, tick -> new LogWritten(""));
            } catch (ConfigurationException e) {
                assertThat(e).hasMessageContaining("no tick");
                continue;
            }
            var time = Instant.ofEpochSecond(random.nextLong(1_700_000_000, 1_900_000_000));
            for (int tick = 0; tick < 5; tick++) {
                var springs = CronExpression.parse(cron).next(time.atZone(UTC));
                if (springs == null) break; // Spring gives up on rare dates
                assertThat(ours.tickAfter(time)).as("%s after %s", cron, time).isEqualTo(springs.toInstant());
                time = springs.toInstant();
                compared++;
            }
        }
        assertThat(compared).isGreaterThan(2_000);
    }

    private static String expression(SplittableRandom random) {
        return String.join(
                " ",
                field(random, 0, 59, "0"),
                field(random, 0, 59, "0"),
                field(random, 0, 23, "0"),
                field(random, 1, 31, "?", "L", "L-3", "1,L"),
                field(random, 1, 12, "FEB", "mar-Oct", "JUL,DEC"),
                field(random, 0, 7, "?", "MON-FRI", "SUN-TUE", "SAT-SUN", "SUN/2", "FRIL", "0L", "SUN#1", "2#4"));
    }

    private static String field(SplittableRandom random, int least, int most, String... special) {
        int first = random.nextInt(least, most);
        int last = random.nextInt(first, most + 1);
        int step = random.nextInt(1, 7);
        return switch (random.nextInt(9)) {
            case 0 -> "" + last;
            case 1 -> first + "-" + last;
            case 2 -> first + "," + last;
            case 3 -> "*/" + step;
            case 4 -> first + "/" + step;
            case 5 -> first + "-" + last + "/" + step;
            case 6 -> special[random.nextInt(special.length)];
            default -> "*";
        };
    }
}
