package io.drover.sim.mistakes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Finds the histories that show one mistake.
 *
 * @param number the mistake's number in the build
 */
record HistorySearch(Histories histories, Mistake mistake, int number) {
    /** A history that depends on luck often has it again with another seed. */
    private static final int OTHER_SEEDS = 10;

    private static final int RANDOM_HISTORIES = 500;

    private static final int SHRINKING_TRIALS = 40;
    private static final Path OFFERS = Path.of("target/mistakes");

    /** Returns whether the mistake breaks what it must in this history. */
    boolean isShownBy(String history) {
        List<String> broken = MistakeSwitch.with(number, () -> histories.play(history));
        return mistake.breaks() == null
                ? !broken.isEmpty()
                : broken.stream().anyMatch(line -> line.startsWith("broken promise '" + mistake.breaks() + "'"));
    }

    List<String> brokenWithoutMistake(String history) {
        return MistakeSwitch.withNone(() -> histories.play(history));
    }

    /** Returns a history that shows the mistake and holds without it, in place of one that no longer does. */
    Optional<String> replacementFor(String outdated) {
        Stream<String> variants =
                LongStream.rangeClosed(1, OTHER_SEEDS).mapToObj(seed -> histories.withSeed(outdated, seed));
        return first(variants).or(this::randomHistory);
    }

    Optional<String> randomHistory() {
        return Optional.ofNullable(mistake.profile())
                .flatMap(profile -> first(LongStream.rangeClosed(1, RANDOM_HISTORIES)
                        .mapToObj(seed -> histories.generated(profile, seed))));
    }

    /** Returns a part of the history that still serves, or else all of it. */
    String shrunk(String history, int trials) {
        return first(Stream.of(MistakeSwitch.with(number, () -> histories.shrunk(history, trials))))
                .orElse(history);
    }

    /** Shrinks a history that a search has found, and writes it to a file for a person to keep. */
    void offer(String history) throws IOException {
        Path file = Files.createDirectories(OFFERS).resolve(mistake.mistake().replaceAll("\\W+", "-") + ".yaml");
        Files.writeString(file, shrunk(history, SHRINKING_TRIALS));
        System.err.printf("Only a search has found that %s. Save %s as its history.%n", mistake, file.toAbsolutePath());
    }

    private Optional<String> first(Stream<String> candidates) {
        return candidates
                .filter(history ->
                        isShownBy(history) && brokenWithoutMistake(history).isEmpty())
                .findFirst();
    }
}
