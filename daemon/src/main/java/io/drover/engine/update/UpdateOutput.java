package io.drover.engine.update;

import io.drover.model.update.PendingUpdates;
import io.drover.model.update.UpdateList;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads what a host's commands print about updates. Other lines are ignored. Pure.
 *
 * <pre>
 * Pending: TITLE          Installed: TITLE          Refused: WHY
 * Pending updates: N      Installed updates: N
 * </pre>
 */
public final class UpdateOutput {
    private static final Pattern LINE = Pattern.compile("(?:(?:Pending|Installed)(?: updates)?|Refused): .*");

    private UpdateOutput() {}

    /** Returns whether a line, stripped of blanks, says something here. */
    public static boolean counts(String line) {
        return LINE.matcher(line).matches();
    }

    /** Only a check that succeeds and gives a count says that nothing is pending. Silence does not. */
    public static PendingUpdates pending(StepResult.Exited exit, List<String> lines, Instant at) {
        Optional<String> refusal = values("Refused", lines).findFirst();
        Optional<Integer> count = count("Pending", lines);
        if (refusal.isPresent()) {
            return PendingUpdates.refused(at, refusal.get());
        } else if (exit.code() != 0 && !exit.asksForReboot()) {
            return PendingUpdates.notChecked(at, "the check command " + exit.text());
        } else if (count.isEmpty()) {
            return PendingUpdates.notChecked(at, "the check command printed no line 'Pending updates: N'");
        }
        return PendingUpdates.found(
                at, new UpdateList(values("Pending", lines).toList(), count.get()), exit.asksForReboot());
    }

    /** Returns empty if the update command has not said what it installed. */
    public static Optional<UpdateList> installed(List<String> lines) {
        List<String> titles = values("Installed", lines).toList();
        return count("Installed", lines)
                .or(() -> Optional.of(titles.size()).filter(size -> size > 0))
                .map(count -> new UpdateList(titles, count));
    }

    /** A command that asks several sources may print several counts. */
    private static Optional<Integer> count(String word, List<String> lines) {
        List<String> counts = values(word + " updates", lines).toList();
        return counts.stream().allMatch(text -> text.matches("[0-9]{1,5}"))
                ? counts.stream().map(Integer::valueOf).reduce(Integer::sum)
                : Optional.empty();
    }

    private static Stream<String> values(String key, List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith(key + ": "))
                .map(line -> line.substring(key.length() + 2)
                        .replaceAll("\\p{Cc}", " ")
                        .strip());
    }
}
