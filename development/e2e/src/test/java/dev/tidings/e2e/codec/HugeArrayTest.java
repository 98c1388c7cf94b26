package dev.tidings.e2e.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.ForeignMessage;
import dev.tidings.e2e.change.Transport;
import dev.tidings.testkit.internal.process.Watchdog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.avro.io.EncoderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

@Tag("faults")
class HugeArrayTest {

    @Test
    void small_bodies_that_claim_gigabytes_do_not_stop_a_process_with_128_mb(@TempDir Path directory) throws Exception {
        var output = directory.resolve("output");
        var process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx128m",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Service.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        Watchdog.over(process);
        try {
            boolean hasPassed = process.waitFor(3, TimeUnit.MINUTES) && process.exitValue() == 0;
            assertThat(hasPassed).as(Files.readString(output)).isTrue();
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    /** Ends normally if the bad bodies are stored, and the good ones handled. */
    static final class Service {

        private static final int BAD = 20;

        private Service() {}

        public static void main(String[] arguments) {
            int status = 1;
            try {
                run(new Depot(Transport.POSTGRES));
                status = 0;
            } catch (Exception | AssertionError e) {
                LoggerFactory.getLogger(Service.class).error("failed", e);
            } finally {
                System.exit(status);
            }
        }

        private static void run(Depot depot) throws IOException {
            var tidings = depot.start(depot.noting());
            Depot.publish(tidings, new Parcel(0, 5));
            for (int i = 0; i < BAD; i++)
                tidings.accept(
                        depot.queue,
                        ForeignMessage.of("urn:a", "m" + i, "parcel.sent", claiming(i % 2 == 0))
                                .subject("bad-" + i));
            Depot.publish(tidings, Depot.parcels(1, 50, 5));
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> depot.parcels.size() == 50
                            && depot.count("unhandled where reason in ('undecodable', 'too-large')") == BAD);
        }

        /** @param isArray otherwise a text */
        private static byte[] claiming(boolean isArray) throws IOException {
            var body = new ByteArrayOutputStream();
            body.write(new byte[] {0, 0, 0, 0, 1});
            var encoder = EncoderFactory.get().directBinaryEncoder(body, null);
            encoder.writeString("van");
            encoder.writeInt(0);
            if (isArray) encoder.writeString("note");
            encoder.writeLong(2_000_000_000L);
            return body.toByteArray();
        }
    }
}
