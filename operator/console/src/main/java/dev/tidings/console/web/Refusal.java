package dev.tidings.console.web;

/** Thrown by a route to answer with an error: as a page, or as JSON below {@code api/}. */
public final class Refusal extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final int status;
    private final String remedy;

    /**
     * @param reason what is wrong, as a sentence
     * @param remedy what to do; may be empty
     */
    public Refusal(int status, String reason, String remedy) {
        super(reason, null, false, false);
        this.status = status;
        this.remedy = remedy;
    }

    public static Refusal badRequest(String reason, String remedy) {
        return new Refusal(400, reason, remedy);
    }

    public static Refusal notFound(String reason, String remedy) {
        return new Refusal(404, reason, remedy);
    }

    /** The thing has changed since the user saw it, or is in the wrong state. */
    public static Refusal conflict(String reason, String remedy) {
        return new Refusal(409, reason, remedy);
    }

    static Refusal needs(Role role) {
        return new Refusal(403, "This needs the role " + role.word() + ".", "Ask the person who runs the console.");
    }

    public int status() {
        return status;
    }

    public String reason() {
        return String.valueOf(getMessage());
    }

    public String remedy() {
        return remedy;
    }

    public String title() {
        return switch (status) {
            case 400, 405, 415 -> "That request is not valid";
            case 401 -> "Please log in";
            case 403 -> "Not allowed";
            case 404 -> "Not found";
            case 409 -> "Nothing was changed";
            case 413 -> "Too large";
            case 503 -> "No answer";
            default -> "The console failed";
        };
    }
}
