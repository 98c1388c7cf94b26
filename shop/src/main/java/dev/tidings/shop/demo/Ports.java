package dev.tidings.shop.demo;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.ToIntFunction;

/** The ports of all parts on 127.0.0.1. */
public record Ports(Map<Part, Integer> byPart) {

    public static final Ports DOCUMENTED = Ports.each(Part::documentedPort);

    public Ports {
        byPart = Map.copyOf(byPart);
    }

    public static Ports each(ToIntFunction<Part> port) {
        var ports = new EnumMap<Part, Integer>(Part.class);
        for (var part : Part.values()) ports.put(part, port.applyAsInt(part));
        return new Ports(ports);
    }

    public int of(Part part) {
        var port = byPart.get(part);
        if (port == null) throw new IllegalArgumentException("no port for " + part);
        return port;
    }

    Ports with(Part changed, int port) {
        return each(part -> part == changed ? port : of(part));
    }

    URI http(Part part, String path) {
        return URI.create("http://127.0.0.1:" + of(part) + path);
    }

    static boolean isTaken(int port) {
        try (var probe = new ServerSocket()) {
            probe.setReuseAddress(true); // ignores connections that have just ended
            probe.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return false;
        } catch (IOException e) {
            return true;
        }
    }
}
