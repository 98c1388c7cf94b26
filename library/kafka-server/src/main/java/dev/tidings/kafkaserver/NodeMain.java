package dev.tidings.kafkaserver;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The program of a node: formats new storage, and runs Kafka for as long as the parent process lives. */
final class NodeMain {
    private static final String STORAGE_TOOL = "kafka.tools.StorageTool";

    private NodeMain() {}

    /** @param arguments the file with the settings, and the id of the cluster */
    public static void main(String[] arguments) throws ReflectiveOperationException, IOException, InterruptedException {
        Thread.ofPlatform().daemon().start(NodeMain::endWithParent);
        String[] format = {"format", "--ignore-formatted", "--config", arguments[0], "--cluster-id", arguments[1]};
        try {
            Class.forName(STORAGE_TOOL)
                    .getMethod("execute", String[].class, PrintStream.class)
                    .invoke(null, format, System.out);
        } catch (NoSuchMethodException e) {
            formatApart(format);
        }
        Class.forName("kafka.Kafka").getMethod("main", String[].class).invoke(null, (Object)
                new String[] {arguments[0]});
    }

    /** The tool of an older Kafka ends its JVM. */
    private static void formatApart(String[] arguments) throws IOException, InterruptedException {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var command = new ArrayList<>(
                List.of(java, "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), STORAGE_TOOL));
        command.addAll(List.of(arguments));
        if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0)
            throw new IOException("cannot format the storage");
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
