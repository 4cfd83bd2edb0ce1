package io.drover.engine.migration;

import static io.drover.engine.migration.Fixture.A;
import static io.drover.engine.migration.Fixture.B;
import static io.drover.engine.migration.Fixture.act;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.operation.MoveProgress;
import io.drover.model.vm.Phase;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What differs when a guest takes its disks along. */
class MoveWithDisksTest {
    private static final VmRecord MIGRATING = Fixture.PLACED.migrating(
            new Phase.Migrating(A, 1, B, Fixture.OPERATION, 1, new StoragePlan("/vms", new TreeMap<>())));

    @Test
    void targetResumesTheGuestOnlyOnceTheRecordNamesIt() {
        MigrationStep<TargetMigration> step = TargetMigration.begin(
                        Attempt.of(MIGRATING, B, 1), Fixture.terms(false), MIGRATING)
                .next()
                .on(new MigrationEvent.Prepared("b:1"), Duration.ZERO)
                .next()
                .on(new MigrationEvent.HandedOver(Duration.ZERO, Duration.ZERO, 0), Duration.ZERO);
        assertThat(step.actions()).singleElement().isInstanceOf(MigrationAction.Commit.class);

        VmRecord written = ((MigrationAction.Commit) step.actions().get(0)).next();
        assertThat(step.next()
                        .on(new MigrationEvent.CommitWon(written), Duration.ZERO)
                        .actions())
                .containsExactly(act(GuestAct.RESUME));
    }

    @Test
    void sourceKeepsTheGuestWhenTheRecordCannotBeRead() {
        MigrationStep<SourceMigration> step = SourceMigration.begin(
                        Attempt.of(MIGRATING, A, 1), Fixture.terms(false), MIGRATING)
                .next()
                .on(new MigrationEvent.Accepted("b:1", Duration.ofSeconds(30)), Duration.ZERO)
                .next()
                .on(new MigrationEvent.Progressed(Fixture.PROGRESS), Duration.ZERO);
        assertThat(step.actions()).contains(new MigrationAction.ReadRecord());

        assertThat(step.next()
                        .on(new MigrationEvent.RecordUnreadable("no connection"), Duration.ZERO)
                        .actions())
                .contains(new MigrationAction.CancelSending("its record cannot be read"));
    }

    @Test
    void aFailedReadHoursBeforeTheEndCancelsNothing() {
        MoveProgress halfway = new MoveProgress(50, 1L << 40, 1L << 40, 0, 0, 110L << 20);

        assertThat(SourceMigration.begin(Attempt.of(MIGRATING, A, 1), Fixture.terms(false), MIGRATING)
                        .next()
                        .on(new MigrationEvent.Accepted("b:1", Duration.ofSeconds(30)), Duration.ZERO)
                        .next()
                        .on(new MigrationEvent.Progressed(halfway), Duration.ZERO)
                        .next()
                        .on(new MigrationEvent.RecordUnreadable("no connection"), Duration.ZERO)
                        .actions())
                .doesNotHaveAnyElementsOfTypes(MigrationAction.CancelSending.class);
    }
}
