package dev.tidings.testkit.rabbit;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Free loopback ports for test listeners that start later or restart on the same port.
 *
 * <p>Another program could take a free port before its listener starts. So these ports are below the range that systems
 * use for outgoing connections. They are also reserved against other tests of this user, in all JVMs, until this JVM
 * ends. Thread-safe.
 */
public final class FreePort {

    private static final int FIRST = 20_000;
    private static final int END = 32_000;

    /** One file with a byte per port. A lock always ends with its process. */
    private static final FileChannel LOCKS = open();

    /** Strong references, because the JVM forgets unreferenced locks and would take them again. */
    private static final Set<FileLock> OURS = ConcurrentHashMap.newKeySet();

    private FreePort() {}

    /** Reserves a free port until this JVM ends. */
    public static int take() {
        int port;
        do {
            port = ThreadLocalRandom.current().nextInt(FIRST, END);
        } while (!isOurs(port) || isListenedTo(port));
        return port;
    }

    private static boolean isOurs(int port) {
        try {
            var lock = LOCKS.tryLock(port, 1, false);
            return lock != null && OURS.add(lock);
        } catch (OverlappingFileLockException taken) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot lock port " + port + " in " + file(), e);
        }
    }

    static boolean isListenedTo(int port) {
        try (var probe = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return !probe.isBound();
        } catch (IOException taken) {
            return true;
        }
    }

    private static FileChannel open() {
        try {
            return FileChannel.open(file(), CREATE, WRITE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot open " + file(), e);
        }
    }

    private static Path file() {
        var name = "tidings-ports-" + System.getProperty("user.name") + ".lock";
        return Path.of(System.getProperty("java.io.tmpdir"), name);
    }
}
