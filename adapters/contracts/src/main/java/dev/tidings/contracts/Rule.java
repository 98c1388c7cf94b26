package dev.tidings.contracts;

/** The reasons why a message does not fit a reader. */
public enum Rule {
    /** The reader needs a member that the writer does not write. */
    MISSING_MEMBER("a required component is missing", "Keep the component, or make it @Nullable in the reader first."),
    /** The writer writes null where the reader needs a value. */
    NULL_MEMBER("a required component may be null", "Keep it required, or make it @Nullable in the reader first."),
    /** The JSON type differs. */
    OTHER_TYPE("a value has another JSON type", "Publish a new major version beside the old one."),
    /** A number may be larger, or have a fraction. */
    WIDER_NUMBER("a number may not fit", "Widen the number in the readers first."),
    /** A text may have a form that the reader refuses. */
    FREER_TEXT("a text may have another form", "Accept any text in the readers first."),
    /** The writer writes a constant that the reader does not know. */
    UNKNOWN_CONSTANT("an enum constant is unknown", "Add the constant to the readers first."),
    /** The writer writes a subtype that the reader does not know. */
    UNKNOWN_SUBTYPE("a subtype is unknown", "Add the subtype to the readers first."),
    /** Another member names the subtype. */
    OTHER_DISCRIMINATOR("subtypes are told apart by another member", "Publish a new major version beside the old one."),
    /** Custom code of the application reads or writes the value. */
    OPAQUE(
            "nobody can tell what the application's own code accepts",
            "Compare the two by hand, then accept the contract.");

    private final String meaning;
    private final String remedy;

    Rule(String meaning, String remedy) {
        this.meaning = meaning;
        this.remedy = remedy;
    }

    /** Returns the fault as part of a sentence. */
    public String meaning() {
        return meaning;
    }

    /** Returns a sentence with the remedy. */
    public String remedy() {
        return remedy;
    }
}
