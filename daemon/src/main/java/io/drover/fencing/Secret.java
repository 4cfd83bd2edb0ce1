package io.drover.fencing;

/** A password. Its string form hides the value, so it cannot be logged by accident. */
public final class Secret {
    private static final String SHOWN = "(secret)";

    private final String value;

    public Secret(String value) {
        this.value = value;
    }

    /** Returns the password. Pass it only to the device. */
    public String reveal() {
        return value;
    }

    /** Returns the text with every occurrence of the password redacted. */
    public String hideIn(String text) {
        // Callers trim lines, which may have cut spaces off the password.
        return text.replace(value.isBlank() ? value : value.strip(), SHOWN);
    }

    @Override
    public String toString() {
        return SHOWN;
    }
}
