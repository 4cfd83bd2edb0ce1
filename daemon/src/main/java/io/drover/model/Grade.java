package io.drover.model;

import java.util.Arrays;
import java.util.Locale;

/** An answer, from the best to the worst. Not checked never acts as yes. */
public enum Grade {
    YES,
    NOT_CHECKED,
    NO;

    /** Returns the words that reports and the status have for it. Programs rely on them. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** Returns the grade that has this {@link #text}. One that only a newer release knows is not checked. */
    public static Grade parse(String text) {
        return Arrays.stream(values())
                .filter(grade -> grade.text().equals(text))
                .findFirst()
                .orElse(NOT_CHECKED);
    }
}
