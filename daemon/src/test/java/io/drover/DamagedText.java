package io.drover;

import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowingConsumer;

/** Makes seeded variants of a valid text, for property tests of parsers. */
public final class DamagedText {
    private static final List<String> INSERTIONS = List.of(
            "",
            " ",
            "\n",
            "\r",
            "\t",
            "\0",
            "-",
            ".",
            ":",
            "@",
            "=",
            "&",
            "*",
            "#",
            "[",
            "{",
            "\"",
            "\\",
            "%",
            "0",
            "9",
            "A",
            "é",
            "\u2028",
            "\uFEFF",
            "9".repeat(20));

    private DamagedText() {}

    /** Returns texts with one to three edits each: a replacement, a repetition or a cut. */
    public static List<String> of(String valid, int count) {
        Random random = new Random(1);
        return Stream.generate(() -> damaged(valid, random)).limit(count).toList();
    }

    private static String damaged(String valid, Random random) {
        StringBuilder text = new StringBuilder(valid);
        for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
            int at = random.nextInt(text.length() + 1);
            switch (random.nextInt(10)) {
                case 0 -> text.setLength(at);
                case 1 -> text.insert(at, text.substring(random.nextInt(at + 1), at));
                default -> text.replace(at, at + random.nextInt(3), INSERTIONS.get(random.nextInt(INSERTIONS.size())));
            }
        }
        return text.toString();
    }

    /** Asserts that the check passes for the valid text, and for each variant unless it throws the refusal. */
    public static void passesOrIsRefused(
            String valid, Class<? extends Exception> refusal, ThrowingConsumer<String> check) {
        check.accept(valid);
        for (String text : of(valid, Integer.getInteger("drover.variants", 300))) {
            Throwable failure = catchThrowable(() -> check.acceptThrows(text));
            if (failure != null && !refusal.isInstance(failure)) {
                throw new AssertionError("for the input:\n" + text, failure);
            }
        }
    }
}
