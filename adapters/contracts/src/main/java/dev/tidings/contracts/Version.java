package dev.tidings.contracts;

import java.util.regex.Pattern;

/** A semantic version. */
record Version(int major, int minor, int patch) implements Comparable<Version> {

    private static final Pattern TEXT = Pattern.compile("(\\d{1,9})\\.(\\d{1,9})\\.(\\d{1,9})");

    /** @throws IllegalArgumentException if the text is not a semantic version */
    static Version of(String text) {
        var found = TEXT.matcher(text);
        if (!found.matches()) throw new IllegalArgumentException("not a semantic version: " + text);
        return new Version(
                Integer.parseInt(found.group(1)), Integer.parseInt(found.group(2)), Integer.parseInt(found.group(3)));
    }

    Version after(Change change) {
        return switch (change) {
            case NONE -> this;
            case PATCH -> new Version(major, minor, patch + 1);
            case MINOR, MINOR_WITH_UPCASTER -> new Version(major, minor + 1, 0);
            case MAJOR -> new Version(major + 1, 0, 0);
        };
    }

    @Override
    public int compareTo(Version other) {
        if (major != other.major) return Integer.compare(major, other.major);
        return minor != other.minor ? Integer.compare(minor, other.minor) : Integer.compare(patch, other.patch);
    }

    @Override
    public String toString() {
        return major + "." + minor + "." + patch;
    }
}
