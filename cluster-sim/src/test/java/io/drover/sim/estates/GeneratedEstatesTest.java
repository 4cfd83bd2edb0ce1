package io.drover.sim.estates;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.drover.engine.coordinator.status.Inspection;
import io.drover.model.Grade;
import io.drover.model.inspection.GradedAnswer;
import io.drover.model.inspection.JudgedHost;
import io.drover.model.vm.MoveCondition;
import io.drover.sim.estates.EmulatedEstate.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Asks Drover whether the VMs of a host can leave it, and then has the emulator try. The property {@code estates.first}
 * shifts the seeds of the search.
 */
class GeneratedEstatesTest {
    private static final int BATCH = 100;

    @TempDir
    Path folder;

    private final Map<Integer, List<String>> mistakes = new TreeMap<>();

    /** The conditions that an answer had to name, and named, as an estate's only cause. */
    private final Set<MoveCondition> decisive = EnumSet.noneOf(MoveCondition.class);

    private final Map<Grade, Integer> grades = new EnumMap<>(Grade.class);

    @Test
    void everyConditionAloneDecidesAnAnswer() throws IOException {
        tryEstates(0, Estate.SYSTEMATIC + 50);

        assertThat(decisive).containsExactly(MoveCondition.values());
    }

    /** One role suits only the host that is too small for the other. */
    @Test
    void aRoleIsNoRivalForAHostThatIsTooSmallForIt() throws IOException {
        tryEstates(1081, 1);
    }

    @RepeatedTest(2000 / BATCH)
    @Tag("search")
    void theAnswersHoldInTwoThousandEstates(RepetitionInfo batch) throws IOException {
        tryEstates(Integer.getInteger("estates.first", 0) + (batch.getCurrentRepetition() - 1) * BATCH, BATCH);
    }

    private void tryEstates(int first, int count) throws IOException {
        for (int seed = first; seed < first + count; seed++) {
            tryEstate(Estate.of(seed));
        }
        System.out.println(count + " estates: " + grades);
        mistakes.forEach((seed, texts) -> System.out.println(Estate.of(seed) + "\n  " + String.join("\n  ", texts)));
        assertThat(mistakes.keySet())
                .as(() -> mistakes.size() + " estates with a wrong answer, such as "
                        + mistakes.entrySet().stream().limit(3).toList())
                .isEmpty();
    }

    private void tryEstate(Estate estate) throws IOException {
        Inspection inspection = null;
        for (Question question : estate.questions()) {
            Path files = folder.resolve("files");
            try (EmulatedEstate emulated = new EmulatedEstate(estate, files)) {
                inspection = inspection == null ? emulated.inspect() : inspection;
                GradedAnswer answer = ask(inspection, question, estate, emulated);
                Outcome outcome = emulated.play(question);
                grades.merge(answer.grade(), 1, Integer::sum);
                mistake(estate, question, answer, outcome)
                        .ifPresent(text -> mistakes.computeIfAbsent(estate.seed(), _ -> new ArrayList<>())
                                .add(question + ": " + text + ": " + outcome + " after " + answer));
            }
            MoreFiles.deleteRecursively(files, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }

    private static GradedAnswer ask(Inspection inspection, Question question, Estate estate, EmulatedEstate emulated) {
        JudgedHost source = inspection.hosts().stream()
                .filter(host -> host.name().equals(emulated.name(0)))
                .findFirst()
                .orElseThrow();
        return switch (question) {
            case DRAIN -> source.drain();
            case FAILOVER -> source.failOver().orElseThrow();
            case MOVE -> inspection.liveMove(source.name(), emulated.movedVm(), emulated.name(estate.moveTarget()));
        };
    }

    private Optional<String> mistake(Estate estate, Question question, GradedAnswer answer, Outcome outcome) {
        Optional<Grade> expected = estate.expected(question);
        boolean namesSave = answer.causes().contains(MoveCondition.SAVED_MOVE);
        if (answer.grade() == Grade.YES && !holds(question, outcome, namesSave)) {
            return Optional.of("a yes did not hold");
        } else if (answer.grade() == Grade.NO && answer.causes().isEmpty()) {
            return Optional.of("a no names no cause");
        } else if (answer.grade() != Grade.NOT_CHECKED && !estate.blamable().containsAll(answer.causes())) {
            return Optional.of("a cause was named that was not planted");
        } else if (answer.grade() == Grade.NOT_CHECKED
                && !estate.leavesOpen(question)
                && !isLeftToTheOrder(estate, answer)) {
            return Optional.of("not checked, although everything could be read");
        } else if (expected.filter(grade -> grade != answer.grade()).isPresent()) {
            return Optional.of("expected " + expected.get());
        }
        boolean isBarred = expected.equals(Optional.of(Grade.NO));
        if (isBarred && outcome == Outcome.MOVED) {
            return Optional.of("the planted cause stopped nothing");
        }
        if (estate.causes().size() == 1 && (isBarred || (namesSave && outcome == Outcome.INTERRUPTED))) {
            MoveCondition only = estate.causes().getFirst().cause().condition;
            if (!answer.causes().contains(only)) {
                return Optional.of("the only cause was not named");
            }
            decisive.add(only);
        }
        return Optional.empty();
    }

    private static boolean isLeftToTheOrder(Estate estate, GradedAnswer answer) {
        return answer.causes().equals(Set.of(MoveCondition.MEMORY))
                && estate.causes().stream().anyMatch(planted -> planted.cause() == Cause.CROWD);
    }

    /** Windows chooses the node in a drain and a failover, and later moves a guest on that has found no link. */
    private static boolean holds(Question question, Outcome outcome, boolean namesSave) {
        return switch (outcome) {
            case MOVED -> true;
            case INTERRUPTED -> namesSave;
            case CUT_OFF -> question != Question.MOVE;
            case FAILED -> false;
        };
    }
}
