package dev.tidings.console.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/** One stylesheet, one script and the icon. They are the same for everybody, and tell nothing about a service. */
final class Assets {

    private static final String DIRECTORY = "assets/";
    private static final String OWN = "/dev/tidings/console/assets/";

    private final Map<String, Asset> byName;

    private record Asset(Response plain, Response compressed, String version) {}

    /** @param subjects each has a stylesheet of its name */
    Assets(List<String> subjects) {
        var styles = Stream.concat(Stream.of("base", "layout", "components", "forms"), subjects.stream())
                .map(name -> OWN + name + ".css")
                .toList();
        byName = Map.of(
                "console.css", asset("text/css; charset=utf-8", styles),
                "console.js", asset("text/javascript; charset=utf-8", List.of(htmx(), OWN + "console.js")),
                "icon.svg", asset("image/svg+xml", List.of(OWN + "icon.svg")));
    }

    String address(String name) {
        return DIRECTORY + name + "?v=" + requireNonNull(byName.get(name), name).version();
    }

    /** Returns null if the request is for something else. */
    @Nullable
    Response answer(Request request) {
        if (!request.path().startsWith(DIRECTORY)) return null;
        var asset = byName.get(request.path().substring(DIRECTORY.length()));
        if (asset == null) return null;
        var response = Compression.isAccepted(request) ? asset.compressed() : asset.plain();
        // During an upgrade, a page of one version may ask an instance of another.
        boolean isThisVersion = request.query().equals("v=" + asset.version());
        return isThisVersion ? response.header("Cache-Control", "private, max-age=31536000, immutable") : response;
    }

    private static String htmx() {
        var webJar = new Properties();
        try {
            webJar.load(new StringReader(
                    new String(read("/META-INF/maven/org.webjars.npm/htmx.org/pom.properties"), UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return "/META-INF/resources/webjars/htmx.org/" + webJar.getProperty("version") + "/dist/htmx.min.js";
    }

    private static Asset asset(String type, List<String> resources) {
        var joined = new ByteArrayOutputStream();
        for (var resource : resources) {
            joined.writeBytes(read(resource));
            joined.write('\n');
        }
        var plain = Response.of(type, joined.toByteArray());
        var checksum = new CRC32();
        checksum.update(plain.body());
        return new Asset(plain, Compression.of(plain), Long.toHexString(checksum.getValue()));
    }

    private static byte[] read(String resource) {
        try (var in = Assets.class.getResourceAsStream(resource)) {
            if (in == null) throw new IllegalStateException("the class path lacks " + resource);
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
