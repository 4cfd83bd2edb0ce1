package io.drover.engine.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random histories of crashes, returns, partitions and lost messages. Others: {@code -Ddrover.ensemble.seeds=FIRST-LAST}. */
@Tag("search")
class EnsembleHistoriesTest {
    @Test
    void deadMemberIsNotGivenUpForASuccessorThatNeverComes() {
        assertThat(new EnsembleWorld(103_025).run()).isPositive();
    }

    @Test
    void ensembleStaysSingleAndEndsUpOnLivingHosts() {
        String[] range = System.getProperty("drover.ensemble.seeds", "1-200").split("-", -1);
        long first = Long.parseLong(range[0]);
        long last = Long.parseLong(range[range.length - 1]);
        long changes = 0;
        for (long seed = first; seed <= last; seed++) {
            try {
                changes += new EnsembleWorld(seed).run();
            } catch (AssertionError e) {
                throw new AssertionError("-Ddrover.ensemble.seeds=" + seed + ": " + e.getMessage(), e);
            }
        }
        assertThat(changes).as("changes of the members").isGreaterThanOrEqualTo(5 * (last - first));
    }
}
