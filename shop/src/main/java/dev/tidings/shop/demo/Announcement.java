package dev.tidings.shop.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Properties;

/**
 * The file from which {@code ./tidings} learns the servers of the demo. The tool believes it only while it is locked,
 * and the lock ends with this process.
 */
final class Announcement implements AutoCloseable {

    private final Path file;
    private final FileChannel locked;

    private Announcement(Path file, FileChannel locked) {
        this.file = file;
        this.locked = locked;
    }

    /** Writes the variables, for this user only. The file appears complete and locked. */
    static Announcement of(Path checkout, Map<String, String> variables) {
        var file = checkout.resolve(".tidings/running-demo");
        try {
            var draft = Files.createTempFile(Files.createDirectories(checkout.resolve(".tidings")), "demo", null);
            var channel = FileChannel.open(draft, StandardOpenOption.WRITE);
            try {
                var unused = channel.lock(); // ends with the channel
                var properties = new Properties();
                properties.putAll(variables);
                properties.store(Channels.newWriter(channel, UTF_8), null);
                Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
                return new Announcement(file, channel);
            } catch (IOException e) {
                channel.close();
                Files.deleteIfExists(draft);
                throw e;
            }
        } catch (IOException e) {
            throw new DemoException("Cannot write " + file + ", so ./tidings will not find this demo: " + e, e);
        }
    }

    @Override
    public void close() throws IOException {
        try (locked) {
            Files.deleteIfExists(file);
        }
    }
}
