package dev.tidings.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A file for the results. */
record Target(Path file) {

    /** Checks before hours of measuring that the file can be written. Keeps an earlier report until then. */
    void requireWritable() throws IOException {
        boolean isNew = Files.notExists(file);
        Files.newByteChannel(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)
                .close();
        if (isNew) Files.delete(file);
    }

    void write(String content) throws IOException {
        Files.writeString(file, content);
    }
}
