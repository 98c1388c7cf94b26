package dev.tidings.console.web;

/** Line drawings on a grid of 16 by 16. */
public final class Icons {

    private static final String CIRCLE = "M8 1.75a6.25 6.25 0 1 0 0 12.5a6.25 6.25 0 1 0 0-12.5";

    private Icons() {}

    /** Returns the data of an SVG path. */
    public static String path(String name) {
        return switch (name) {
            case "overview" ->
                "M2.25 2.25h4.5v6h-4.5zM9.25 2.25h4.5v3h-4.5zM9.25 7.75h4.5v6h-4.5zM2.25 10.75h4.5v3h-4.5z";
            case "flow" ->
                "M1.75 6.25h3.5v3.5h-3.5zM10.75 2h3.5v3.5h-3.5zM10.75 10.5h3.5V14h-3.5zM5.25 8H8m2.75-4.25H8v8.5h2.75";
            case "trends" -> "M2 2v12h12M5.5 11V8.5M9 11V6M12.5 11V3.5";
            case "failed", "warning" -> "M8 2l6.5 11.5h-13zM8 6.5v3M8 11.5v.01";
            case "message" -> "M1.75 3.25h12.5v9.5H1.75zM2 4l6 4.75L14 4";
            case "sagas" -> "M2 2.25h3.5v3.5H2zM10.5 10.25H14v3.5h-3.5zM5.5 4H11a2 2 0 0 1 0 4H5a2 2 0 0 0 0 4h5.5";
            case "events" -> "M8 2l6 3l-6 3l-6-3zM2 8l6 3l6-3M2 11l6 3l6-3";
            case "contracts" -> "M3.25 1.75h6l3.5 3.5v9h-9.5zM9 2v3.5h3.5M5.75 8.5h4.5M5.75 11.25h3";
            case "audit" -> "M2 4l1.5 1.5L6 2.75M8.5 4.25H14M2 11l1.5 1.5L6 9.75M8.5 11.25H14";
            case "activity" -> "M1.5 8h3l2-5l3 10l2-5h3";
            case "search" -> "M7 2.25a4.75 4.75 0 1 0 0 9.5a4.75 4.75 0 1 0 0-9.5M10.5 10.5L14 14";
            case "logout" -> "M6.5 2.5h-4v11h4M6.5 8H14m-3-3l3 3l-3 3";
            case "ok" -> CIRCLE + "M5.25 8.25l2 2l3.5-4.25";
            case "info" -> CIRCLE + "M8 7.5V11M8 5v.01";
            case "error" -> CIRCLE + "M8 4.75V8.5M8 11v.01";
            case "clock" -> CIRCLE + "M8 4.5V8l2.5 1.5";
            case "inbox" -> "M1.75 9l2-6h8.5l2 6v4H1.75zM2 9h3.5l1 1.75h3l1-1.75H14";
            case "lock" -> "M3.25 7.25h9.5v6.5h-9.5zM5.25 7V5a2.75 2.75 0 0 1 5.5 0v2";
            case "left" -> "M10 3.5L5.5 8l4.5 4.5";
            case "right" -> "M6 3.5L10.5 8L6 12.5";
            case "download" -> "M8 2v8M4.75 7L8 10.25L11.25 7M2.5 13.5h11";
            case "replay" -> "M2.5 2.5V6H6M2.8 6A5.6 5.6 0 1 1 2.6 9.5";
            case "pause" -> "M5.5 3v10M10.5 3v10";
            case "play" -> "M4.5 2.75L13 8l-8.5 5.25z";
            default -> throw new IllegalArgumentException("no icon " + name);
        };
    }
}
