package dev.tidings.postgres;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A proxy on loopback whose connections can go silent, as behind a firewall that forgets them. New ones work. */
final class SilentLine implements AutoCloseable {

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Link> links = new CopyOnWriteArrayList<>();
    private final AtomicReference<@Nullable String> trigger = new AtomicReference<>();

    private record Link(Socket client, Socket server, AtomicBoolean isSilent) {

        void close() {
            try (client) {
                server.close();
            } catch (IOException e) {
                // Both sockets are closed.
            }
        }
    }

    SilentLine(int serverPort) throws IOException {
        Thread.ofVirtual().start(() -> accept(serverPort));
    }

    int port() {
        return listener.getLocalPort();
    }

    void silenceOpenConnections() {
        links.forEach(link -> link.isSilent.set(true));
    }

    /** Silences the next connection whose client sends this text. The server does not get the text. */
    void silenceAt(String text) {
        trigger.set(text);
    }

    boolean hasSilenced() {
        return links.stream().anyMatch(link -> link.isSilent.get());
    }

    private void accept(int serverPort) {
        try {
            while (true) {
                var link = new Link(
                        listener.accept(),
                        new Socket(InetAddress.getLoopbackAddress(), serverPort),
                        new AtomicBoolean());
                links.add(link);
                Thread.ofVirtual().start(() -> carry(link, link.client, link.server));
                Thread.ofVirtual().start(() -> carry(link, link.server, link.client));
            }
        } catch (IOException e) {
            // The test has closed the listener.
        }
    }

    private void carry(Link link, Socket from, Socket to) {
        var bytes = new byte[65_536];
        try {
            to.setTcpNoDelay(true);
            for (int read = from.getInputStream().read(bytes);
                    read > 0;
                    read = from.getInputStream().read(bytes)) {
                var text = trigger.get();
                if (text != null
                        && from.equals(link.client)
                        && new String(bytes, 0, read, ISO_8859_1).contains(text)
                        && trigger.compareAndSet(text, null)) link.isSilent.set(true);
                if (!link.isSilent.get()) to.getOutputStream().write(bytes, 0, read);
            }
        } catch (IOException e) {
            // One side has gone.
        }
        if (!link.isSilent.get()) link.close(); // a silent line does not even pass on its end
    }

    @Override
    public void close() throws IOException {
        listener.close();
        links.forEach(Link::close);
    }
}
