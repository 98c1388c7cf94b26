package dev.tidings.console.web;

/** Tells the console's own pages from those of other sites. A page cannot forge the headers that it reads. */
public final class Origins {

    private Origins() {}

    /** Returns whether a page of another origin made the browser send this request. */
    public static boolean isForeign(Request request) {
        // Browsers send this only over HTTPS and to loopback. It holds whatever a proxy does to Host.
        var site = request.header("Sec-Fetch-Site");
        if (site != null) return !site.equals("same-origin");
        var origin = request.header("Origin");
        if (origin == null) return false;
        var authority = origin.replaceFirst("^https?://", "");
        return authority.equals(origin)
                || !(authority.equalsIgnoreCase(request.header("Host"))
                        || authority.equalsIgnoreCase(request.header("X-Forwarded-Host")));
    }

    /** Returns whether a program sent its own credentials. Browsers add {@code Origin} to each POST. */
    static boolean isScript(Request request) {
        return request.isApi()
                && request.header("Authorization") != null
                && request.header("Origin") == null
                && request.header("Sec-Fetch-Site") == null;
    }
}
