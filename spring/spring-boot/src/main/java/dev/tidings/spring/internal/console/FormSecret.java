package dev.tidings.spring.internal.console;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.springframework.web.util.WebUtils;

/**
 * The secret that binds the console's forms to one browser. It is a cookie, so that it needs no session and holds on
 * all instances. It logs nobody in.
 */
final class FormSecret {

    private static final String COOKIE = "tidings-forms";
    private static final Pattern FORM = Pattern.compile("[0-9a-f]{48}");
    private static final SecureRandom RANDOM = new SecureRandom();

    private final String value;
    private final boolean isNew;
    private final boolean isSecure;

    private FormSecret(String value, boolean isNew, boolean isSecure) {
        this.value = value;
        this.isNew = isNew;
        this.isSecure = isSecure;
    }

    /** Returns the browser's secret, or a new one. */
    static FormSecret of(HttpServletRequest request) {
        var cookie = WebUtils.getCookie(request, COOKIE);
        if (cookie != null && FORM.matcher(cookie.getValue()).matches())
            return new FormSecret(cookie.getValue(), false, request.isSecure());
        var bytes = new byte[24];
        RANDOM.nextBytes(bytes);
        return new FormSecret(HexFormat.of().formatHex(bytes), true, request.isSecure());
    }

    String value() {
        return value;
    }

    /** For all paths, because a proxy may add a prefix without saying so. Lax, so that a link in a chat keeps it. */
    void keepIn(HttpServletResponse response) {
        if (isNew)
            response.addHeader(
                    "Set-Cookie",
                    COOKIE + "=" + value + "; Path=/; HttpOnly; SameSite=Lax" + (isSecure ? "; Secure" : ""));
    }
}
