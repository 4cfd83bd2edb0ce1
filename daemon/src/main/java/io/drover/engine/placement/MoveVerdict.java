package io.drover.engine.placement;

import io.drover.model.Grade;
import io.drover.model.vm.MoveCondition;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Whether a VM can move to a host. Only {@link MoveRule} makes one, from an answer for each condition, so a yes cannot come
 * from a condition that nobody has checked. Immutable.
 */
public final class MoveVerdict {

    private final Map<MoveCondition, MoveAnswer> objections;

    MoveVerdict(Map<MoveCondition, MoveAnswer> objections) {
        this.objections = objections;
    }

    /** Returns the worst answer's grade. */
    public Grade grade() {
        return worst().grade();
    }

    /** Returns the first of the worst answers. */
    public MoveAnswer worst() {
        MoveAnswer worst = MoveAnswer.YES;
        for (MoveAnswer answer : objections.values()) {
            worst = worst.and(answer);
        }
        return worst;
    }

    /** Returns the answers that have the verdict's grade, in the order of their conditions; none for a yes. */
    public Map<MoveCondition, MoveAnswer> causes() {
        Grade grade = grade();
        Map<MoveCondition, MoveAnswer> causes = new LinkedHashMap<>(objections);
        causes.values().removeIf(answer -> answer.grade() != grade);
        return causes;
    }

    /** Returns the verdict as it would be if some conditions held. */
    public MoveVerdict apartFrom(Predicate<MoveCondition> isAssumed) {
        if (objections.isEmpty()) {
            return this;
        }
        Map<MoveCondition, MoveAnswer> others = new LinkedHashMap<>(objections);
        others.keySet().removeIf(isAssumed);
        return new MoveVerdict(others);
    }
}
