package dev.tidings.contracts;

/**
 * A place where messages of a writer do not fit a reader.
 *
 * @param path as in {@code $.lines[].quantity}
 * @param example a value, in JSON, that the writer writes there and the reader refuses; empty if the member is missing
 */
public record Misfit(String path, Rule rule, String example) {

    @Override
    public String toString() {
        return path + ": " + rule.meaning() + (example.isEmpty() ? "" : ", for example " + example);
    }
}
