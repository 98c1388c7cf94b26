package dev.tidings.console.flow;

import dev.tidings.console.web.Tone;
import java.util.List;

/** The map in three columns: publishers, queues, and the services that consume them. Units are pixels at full size. */
public record FlowMap(int height, List<Node> publishers, List<Box> queues, List<Node> consumers, int folded) {

    public static final int WIDTH = 1010;
    public static final int NODE_WIDTH = 236;
    public static final int NODE_HEIGHT = 48;
    public static final int QUEUE_X = 344;
    public static final int QUEUE_WIDTH = 390;
    public static final int CONSUMER_X = WIDTH - NODE_WIDTH;

    /**
     * A service, or a system beyond a bridge.
     *
     * @param name empty for a system beyond a bridge
     * @param hue the number of its colour, which is the same in both columns
     * @param edges paths to or from its queues
     */
    public record Node(
            String name, String title, String label, String detail, String href, int hue, int y, List<String> edges) {}

    /**
     * A queue, or the folded queues of a service.
     *
     * @param detail a second line; empty if there is nothing to tell
     */
    public record Box(
            String name, String label, String depth, String detail, String href, Tone tone, int y, int height) {

        int middle() {
            return y + height / 2;
        }
    }
}
