package dev.tidings.torture.proxy;

public enum Direction {
    TO_SERVER,
    TO_CLIENT
}
