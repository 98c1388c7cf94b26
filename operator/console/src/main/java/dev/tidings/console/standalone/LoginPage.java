package dev.tidings.console.standalone;

/**
 * The page for somebody who is not logged in.
 *
 * @param canPrint whether the console can print a new link
 */
public record LoginPage(Occasion occasion, boolean canPrint) {

    public enum Occasion {
        NO_SESSION,
        LINK_USED,
        LINK_PRINTED
    }
}
