package dev.tidings.console.web;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/** gzip for the clients that accept it. */
final class Compression {

    private static final int WORTHWHILE = 1024;
    private static final Pattern ACCEPTS = Pattern.compile("(?i)\\bgzip\\b(?!\\s*;\\s*q=0(\\.0*)?\\s*(,|$))");

    private Compression() {}

    static boolean isAccepted(Request request) {
        var accepted = request.header("Accept-Encoding");
        return accepted != null && ACCEPTS.matcher(accepted).find();
    }

    /** Leaves downloads alone: they may be large, and often are compressed already. */
    static Response of(Response response) {
        var headers = response.headers();
        if (response.body().length < WORTHWHILE
                || headers.containsKey("Content-Encoding")
                || headers.containsKey("Content-Disposition")) return response;
        var bytes = new ByteArrayOutputStream();
        try (var gzip = new QuickGzip(bytes)) {
            gzip.write(response.body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return response.body(bytes.toByteArray()).header("Content-Encoding", "gzip");
    }

    /** Pages repeat their markup so much that the quickest level removes most of it. */
    private static final class QuickGzip extends GZIPOutputStream {

        QuickGzip(OutputStream out) throws IOException {
            super(out, 8192);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
