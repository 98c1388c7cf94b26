package dev.tidings.benchmarks.contender;

/** An event store whose reads of single streams are measured. */
interface StreamReader {

    int PAGE = 10;

    /** Reads the first {@link #PAGE} events of a stream, and binds their data. */
    void readPage(String stream) throws Exception;
}
