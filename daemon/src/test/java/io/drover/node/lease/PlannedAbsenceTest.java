package io.drover.node.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.lease.LeaseHolder;
import io.drover.model.node.VoterSet;
import io.drover.model.settings.LeaseTerms;
import io.drover.node.TestLoop;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PlannedAbsenceTest {
    @Test
    void votersAreAskedAgainUntilTheyHavePromisedEnough() {
        TestLoop loop = new TestLoop();
        AtomicInteger asked = new AtomicInteger();
        PlannedAbsence absence = new PlannedAbsence(loop, asked::incrementAndGet);
        CompletableFuture<Void> promised = new CompletableFuture<>();

        absence.begin(new LeaseHolder(1, LeaseTerms.UNSTORED, VoterSet.NONE), promised);
        absence.renewed(PlannedAbsence.ABSENCE_LEFT);
        loop.pass(Duration.ofMillis(120));
        assertThat(promised).isNotDone();
        assertThat(asked).hasValue(3);

        absence.renewed(PlannedAbsence.ABSENCE);
        loop.pass(Duration.ofSeconds(1));
        assertThat(promised).isCompleted();
        assertThat(asked).hasValue(3);
    }
}
