package io.drover.model.inspection;

import io.drover.model.Grade;
import io.drover.model.vm.MoveCondition;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An answer with its reasons, which are empty for a yes.
 *
 * @param causes the conditions of moves that the reasons are about; for a yes, whether a role would be saved
 */
public record GradedAnswer(Grade grade, List<String> reasons, Set<MoveCondition> causes) {
    public static final GradedAnswer YES = new GradedAnswer(Grade.YES, List.of(), Set.of());

    public static GradedAnswer of(Grade grade, String why) {
        return new GradedAnswer(grade, List.of(why), Set.of());
    }

    /** Returns it with one more cause, if that holds. */
    public GradedAnswer with(MoveCondition cause, boolean holds) {
        return holds ? and(new GradedAnswer(grade, List.of(), Set.of(cause))) : this;
    }

    /** Returns the worse of the two. */
    public GradedAnswer and(GradedAnswer other) {
        if (grade != other.grade) {
            return grade.compareTo(other.grade) > 0 ? this : other;
        }
        return new GradedAnswer(
                grade,
                Stream.concat(reasons.stream(), other.reasons.stream()).toList(),
                Stream.concat(causes.stream(), other.causes.stream()).collect(Collectors.toSet()));
    }
}
