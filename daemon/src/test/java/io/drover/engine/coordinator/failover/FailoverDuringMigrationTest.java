package io.drover.engine.coordinator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Specs;
import io.drover.model.OperationId;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import org.junit.jupiter.api.Test;

/** Failover of a migrating VM whose source or target is fenced. */
class FailoverDuringMigrationTest extends FailoverFixture {
    private static final Phase.Migrating MOVE = new Phase.Migrating(HV1, 1, HV2, new OperationId("0-1"), 1);

    private static ClusterModel migrating(String... gone) {
        ClusterModel cluster = ClusterModel.of(4).running("vm1", "hv1", 4);
        cluster.view();
        cluster.put(cluster.vm("vm1").migrating(MOVE));
        for (String host : gone) {
            cluster.host(host).powerOff();
            prove(cluster, host);
        }
        return cluster;
    }

    private static VmRecord noted(VmRecord vm) {
        return vm.withLastMigration(MigrationResult.notMoved(
                MOVE, MigrationResult.Outcome.FAILED, "it was destroyed", "look at the target", true));
    }

    @Test
    void bothSidesGoneItIsRecovered() {
        ClusterModel cluster = migrating("hv1", "hv2");
        cluster.ticks(2);
        assertThat(cluster.nodeOf("vm1")).isIn("hv3", "hv4");
        assertThat(cluster.vm("vm1").phase()).isInstanceOf(Phase.Placed.class);
    }

    @Test
    void oneSideGoneNothingIsStartedOnAGuess() {
        ClusterModel cluster = migrating("hv1");
        cluster.round();
        assertThat(cluster.vm("vm1").phase()).isEqualTo(MOVE);
    }

    @Test
    void theSourceGoneTheTargetsNoteSetsItFreeAndTheTargetIsPreferred() {
        ClusterModel cluster = migrating("hv1").running("vm2", "hv2", 4);
        cluster.put(noted(cluster.vm("vm1")));
        cluster.round();
        assertThat(cluster.vm("vm1").phase()).isEqualTo(new Phase.Assigned(HV2));
        assertThat(cluster.told()).contains("vm1 has no owner: hv1 is gone and hv2 has no copy of it");
    }

    @Test
    void theTargetGoneTheSourceIsToldThatTheGuestMayHaveRunThere() {
        ClusterModel cluster = migrating("hv2");
        cluster.round();
        assertThat(cluster.vm("vm1").phase()).isEqualTo(MOVE);
        MigrationResult note = cluster.vm("vm1").lastMigration().orElseThrow();
        assertThat(note.outcome()).isEqualTo(MigrationResult.Outcome.LOST);
        assertThat(note.reason()).isEqualTo("node hv2 is gone");
        cluster.ticks(2);
        assertThat(cluster.vm("vm1").phase()).isEqualTo(new Phase.Placed(HV1, 1));
        assertThat(cluster.host("hv1").guest("vm1")).contains(GuestState.RUNNING);
    }

    /** The source holds a guest that never ran anywhere else, and may let it go on. */
    @Test
    void theTargetGoneAfterItsNoteTheNoteStays() {
        ClusterModel cluster = migrating("hv2");
        cluster.put(noted(cluster.vm("vm1")));
        cluster.round();
        MigrationResult note = cluster.vm("vm1").lastMigration().orElseThrow();
        assertThat(note.outcome()).isEqualTo(MigrationResult.Outcome.FAILED);
        assertThat(note.reason()).isEqualTo("it was destroyed");
    }

    @Test
    void theNoteOfAnEarlierTryIsNone() {
        ClusterModel cluster = migrating("hv1");
        Phase.Migrating earlier = new Phase.Migrating(HV1, 1, HV2, new OperationId("0-1"), 0);
        cluster.put(cluster.vm("vm1")
                .withLastMigration(MigrationResult.notMoved(
                        earlier, MigrationResult.Outcome.FAILED, "it was busy", "try again", true)));
        cluster.round();
        assertThat(cluster.vm("vm1").phase()).isEqualTo(MOVE);
    }

    @Test
    void aRestartedVmLeavesNoCopyThatCouldResume() {
        VmRecord failed = noted(VmRecord.added(Specs.of("vm1", 1), DesiredState.RUNNING)
                .assignedTo(HV1)
                .claimedBy(HV1, 1)
                .migrating(MOVE));
        VmRecord anew = failed.stopped(HV1).assignedTo(HV1);
        assertThat(anew.lastMigration().orElseThrow().outcome()).isEqualTo(MigrationResult.Outcome.LOST);
        assertThat(anew.lastMigration().orElseThrow().reason()).isEqualTo("it was destroyed");
    }
}
