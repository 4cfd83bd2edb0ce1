package io.drover.cli.output;

/** Terminal colours. Anything a colour conveys is also stated in text. */
public enum Colour {
    /** No colour. */
    PLAIN(""),

    /** All is well. */
    GREEN("32"),

    /** Needs attention. */
    YELLOW("33"),

    /** Needs action. */
    RED("31"),

    /** Headings. */
    BOLD("1");

    private final String code;

    Colour(String code) {
        this.code = code;
    }

    /** Colours the text if colours are enabled. */
    public String paint(String text, boolean colours) {
        return !colours || code.isEmpty() ? text : "\u001b[" + code + "m" + text + "\u001b[0m";
    }
}
