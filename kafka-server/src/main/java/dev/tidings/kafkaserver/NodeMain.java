package dev.tidings.kafkaserver;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;

/** The program of a node: formats new storage, and runs Kafka for as long as the parent process lives. */
final class NodeMain {
    private NodeMain() {}

    /** @param arguments the file with the settings, and the id of the cluster */
    public static void main(String[] arguments) throws ReflectiveOperationException {
        Thread.ofPlatform().daemon().start(NodeMain::endWithParent);
        String[] format = {"format", "--ignore-formatted", "--config", arguments[0], "--cluster-id", arguments[1]};
        Class.forName("kafka.tools.StorageTool")
                .getMethod("execute", String[].class, PrintStream.class)
                .invoke(null, format, System.out);
        Class.forName("kafka.Kafka").getMethod("main", String[].class).invoke(null, (Object)
                new String[] {arguments[0]});
    }

    /** The system closes the pipe even if the parent is killed. */
    static void endWithParent() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            System.err.println("lost the parent process: " + e);
        }
        Runtime.getRuntime().halt(1);
    }
}
