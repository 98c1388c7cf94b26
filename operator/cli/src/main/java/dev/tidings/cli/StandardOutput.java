package dev.tidings.cli;

import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The standard output of the process. It remembers why writing failed, which {@link System#out} does not tell. */
final class StandardOutput extends OutputStream {

    private final OutputStream to = new FileOutputStream(FileDescriptor.out);
    private @Nullable IOException failure;

    /** Returns a writer that flushes at each line end. */
    PrintWriter writer() {
        return new PrintWriter(new BufferedOutputStream(this), true, System.out.charset());
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        try {
            to.write(bytes, offset, length);
        } catch (IOException e) {
            failure = e;
            throw e;
        }
    }

    /**
     * Returns whether writing failed because the reader has gone, such as {@code head}. A pipe fails only for this
     * reason.
     */
    boolean isUnread() {
        var why = failure;
        return why != null
                && (String.valueOf(why.getMessage()).toLowerCase(Locale.ROOT).contains("pipe") || isPipe());
    }

    /** Checks the type of the output, because the message of the failure may be in another language. */
    private static boolean isPipe() {
        try {
            var target = Files.readSymbolicLink(Path.of("/proc/self/fd/1")).toString();
            return target.startsWith("pipe:") || target.startsWith("socket:");
        } catch (IOException e) { // not Linux
            return false;
        }
    }
}
