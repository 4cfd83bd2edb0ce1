package io.drover.model;

import java.util.Arrays;

/**
 * One problem of a status.
 *
 * @param subject the node, VM, rule or record; empty for the whole cluster
 * @param text one line of at most 500 characters, which may change while the fault lasts
 */
public record Fault(FaultKind kind, String subject, String text) {
    private static final int TEXT_MAX = 500;

    /** Recognizes any sentence of a status. */
    public static Fault of(String sentence) {
        String line =
                sentence.substring(0, Math.min(TEXT_MAX, sentence.length())).replaceAll("\\p{Cc}", " ");
        return Arrays.stream(FaultKind.values())
                .flatMap(kind -> kind.subjectOf(line).map(subject -> new Fault(kind, subject, line)).stream())
                .findFirst()
                .orElseThrow();
    }

    /** Identifies the fault for as long as it lasts. Has no control characters. */
    public String key() {
        return kind.label() + "/" + subject;
    }
}
