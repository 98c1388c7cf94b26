package dev.tidings.torture.world;

import java.util.List;

/** A lasting queue of a program without Tidings. It has no inbox, so it sees each copy. */
public interface Tap extends AutoCloseable {

    String QUEUE = "plain";

    /** Declares the queue and its binding, as the program does after each reconnect. */
    void declare() throws Exception;

    /** Returns the bodies since the first declaration, each subject's in their order. */
    List<byte[]> read() throws Exception;

    @Override
    void close();
}
