package dev.tidings.console.web;

/**
 * The answer for a load balancer or Kubernetes. It needs no login, and tells only whether the console serves. A
 * database that is down does not count, because people need the console most at that time.
 */
public final class Probe {

    /** Below the console's root. */
    public static final String PATH = "health";

    private Probe() {}

    public static boolean isAskedBy(String method, String path) {
        return path.equals(PATH) && (method.equals("GET") || method.equals("HEAD"));
    }

    public static Response answer(boolean isUp) {
        return Response.json(Json.object().put("status", isUp ? "UP" : "DOWN"))
                .status(isUp ? 200 : 503)
                .header("Cache-Control", "no-store");
    }
}
