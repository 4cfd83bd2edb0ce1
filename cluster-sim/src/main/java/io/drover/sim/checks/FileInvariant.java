package io.drover.sim.checks;

import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.FileRule;
import java.util.Optional;

/** Counts and reports the cases of one {@link FileRule}. */
final class FileInvariant extends Invariant {

    FileInvariant(FileRule rule, SimCluster cluster, Judgements judgements) {
        super(rule.title(), cluster, judgements);
    }

    void check(Optional<String> violation, boolean isLate) {
        judges();
        violation.filter(_ -> !excuses(Excuse.LATE_CALL, isLate)).ifPresent(this::broken);
    }
}
