package io.drover.sim.estates;

import com.google.common.collect.ImmutableSet;
import java.util.Set;

/** What a cause keeps from succeeding, and what it leaves alone. The other questions depend on more than the cause. */
enum Bars {
    ALL(Set.of(Question.values()), Set.of()),
    LIVE(Set.of(Question.DRAIN, Question.MOVE), Set.of(Question.FAILOVER)),
    AT_LEAST_LIVE(Set.of(Question.DRAIN, Question.MOVE), Set.of()),
    DRAIN(Set.of(Question.DRAIN), Set.of(Question.MOVE)),
    NOTHING(Set.of(), Set.of(Question.values())),
    PERHAPS(Set.of(), Set.of());

    final ImmutableSet<Question> barred;
    final ImmutableSet<Question> spared;

    Bars(Set<Question> barred, Set<Question> spared) {
        this.barred = ImmutableSet.copyOf(barred);
        this.spared = ImmutableSet.copyOf(spared);
    }
}
