package dev.tidings.e2e.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslStoreBundle;

/** A certificate authority in a directory. It uses keytool, because the JDK has no public API to sign certificates. */
final class Authority {

    static final String PASSWORD = "s3cret-of-the-store";

    private final Path directory;
    private final KeyStore keys;

    /** Issues a certificate for each name, as common name and as host name. */
    Authority(Path directory, String... names) throws Exception {
        this.directory = directory;
        generate("authority", "-ext", "bc:c");
        for (var name : names) generate(name, "-signer", "authority", "-ext", "SAN=dns:" + name);
        keys = KeyStore.getInstance(directory.resolve("all.p12").toFile(), PASSWORD.toCharArray());
    }

    Path certificate(String name) throws IOException, GeneralSecurityException {
        return pem(name + ".crt", "CERTIFICATE", keys.getCertificate(name).getEncoded());
    }

    Path key(String name) throws IOException, GeneralSecurityException {
        return pem(
                name + ".key",
                "PRIVATE KEY",
                keys.getKey(name, PASSWORD.toCharArray()).getEncoded());
    }

    /** Returns the key of this name, and trust in the authority. */
    SslBundle bundle(String name) throws IOException, GeneralSecurityException {
        var store = store(name);
        return SslBundle.of(SslStoreBundle.of(store, PASSWORD, store));
    }

    /** Returns a PKCS12 file with the content of {@link #bundle}. */
    Path storeFile(String name) throws IOException, GeneralSecurityException {
        var file = directory.resolve(name + ".p12");
        try (var out = Files.newOutputStream(file)) {
            store(name).store(out, PASSWORD.toCharArray());
        }
        return file;
    }

    private KeyStore store(String name) throws IOException, GeneralSecurityException {
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry("authority", keys.getCertificate("authority"));
        var password = PASSWORD.toCharArray();
        store.setKeyEntry(name, keys.getKey(name, password), password, keys.getCertificateChain(name));
        return store;
    }

    private void generate(String name, String... options) throws IOException, InterruptedException {
        var keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        var command = new ArrayList<>(List.of(keytool, "-J-XX:TieredStopAtLevel=1", "-genkeypair", "-alias", name));
        command.addAll(List.of("-keyalg", "EC", "-groupname", "secp256r1", "-dname", "CN=" + name, "-validity", "2"));
        command.addAll(List.of("-keystore", directory.resolve("all.p12").toString(), "-storepass", PASSWORD));
        command.addAll(List.of(options));
        var log = directory.resolve("keytool.log").toFile();
        var process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log)
                .start();
        assertThat(process.waitFor()).as(() -> "keytool: " + contentOf(log)).isZero();
    }

    private Path pem(String name, String kind, byte[] content) throws IOException {
        var lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
        return Files.writeString(
                directory.resolve(name), "-----BEGIN " + kind + "-----\n" + lines + "\n-----END " + kind + "-----\n");
    }
}
