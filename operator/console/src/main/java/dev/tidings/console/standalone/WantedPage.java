package dev.tidings.console.standalone;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.console.web.Request;
import java.util.Base64;
import java.util.regex.Pattern;

/** The page that a person has opened without a session, as the value of a cookie. The login leads back to it. */
final class WantedPage {
    /** Only addresses below the console's root. Other programs on this host can set the cookie too. */
    private static final Pattern OWN = Pattern.compile("[a-z]+(/[\\w$~-][\\w$.%~-]*)*(\\?[!-~]*)?");

    /** Browsers keep 4,096 bytes of a cookie. */
    private static final int LONGEST = 2_000;

    private WantedPage() {}

    /** Returns false for a poll, an icon or an action. */
    static boolean isOpenedBy(Request request) {
        return request.method().equals("GET")
                && String.valueOf(request.header("Accept")).contains("text/html");
    }

    static String cookieOf(Request request) {
        var address = request.path() + (request.query().isEmpty() ? "" : "?" + request.query());
        return isOwn(address) ? Base64.getUrlEncoder().withoutPadding().encodeToString(address.getBytes(UTF_8)) : "";
    }

    /** Returns an address relative to the root: the overview, if the value names no page. */
    static String addressIn(String cookie) {
        try {
            var address = new String(Base64.getUrlDecoder().decode(cookie), UTF_8);
            return isOwn(address) ? "./" + address : "./";
        } catch (IllegalArgumentException e) {
            return "./";
        }
    }

    private static boolean isOwn(String address) {
        return address.length() <= LONGEST
                && !address.startsWith("login")
                && OWN.matcher(address).matches();
    }
}
