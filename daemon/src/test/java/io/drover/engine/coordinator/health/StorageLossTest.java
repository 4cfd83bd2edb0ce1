package io.drover.engine.coordinator.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.CancelOrder;
import io.drover.engine.coordinator.FakeHost;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.status.VmStates;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.report.DiskAccess;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.ShareReach;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.Phase;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class StorageLossTest extends HealthFixture {
    private static final String DISK = SHARE + "/a.img";

    private void ownerLosesIt() {
        cluster.host("hv1")
                .reaches(SHARE, ShareReach.MISSING)
                .finds(DISK, DiskAccess.MISSING)
                .vitals("a", Vitals.STALLED);
    }

    @Test
    void onlyTheVmsOfTheLostShareRestartAndOnlyWhereTheirDisksAreRead() {
        cluster.running("other", "hv1", 4);
        cluster.host("hv1").reaches(SHARE, ShareReach.HUNG).finds(DISK, DiskAccess.HUNG);
        cluster.host("hv2").finds(DISK, DiskAccess.READ);

        cluster.ticks(55);
        assertThat(problems()).containsExactly("storage /vms is not reached by hv1");
        assertThat(cluster.nodeOf("a")).isEqualTo("hv1");

        cluster.ticks(15);
        assertThat(cluster.nodeOf("a")).isEqualTo("hv2");
        assertThat(cluster.nodeOf("other")).isEqualTo("hv1");
        assertThat(cluster.movesBegun()).isZero();
    }

    @Test
    void aGuestThatWorksOnWithItsOpenDisksIsLeftAlone() {
        cluster.host("hv1").reaches(SHARE, ShareReach.MISSING).finds(DISK, DiskAccess.MISSING);
        cluster.host("hv2").finds(DISK, DiskAccess.READ);
        assertThat(cluster.ticks(120).operations()).isEmpty();

        cluster.host("hv1").vitals("a", Vitals.STALLED);
        assertThat(cluster.ticks(10).nodeOf("a")).isEqualTo("hv2");
    }

    @ParameterizedTest
    @CsvSource({"BEATING, HUNG", "UNKNOWN, READ", "UNKNOWN, UNKNOWN", "SILENT, READ", "STALLED, READ"})
    void aHungShareTurnsOffNoGuestThatBeatsOrHasItsOwnDisk(Vitals vitals, DiskAccess own) {
        cluster.host("hv1").reaches(SHARE, ShareReach.HUNG).finds(DISK, own).vitals("a", vitals);
        cluster.host("hv2").finds(DISK, DiskAccess.READ);

        assertThat(cluster.ticks(120).operations()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "READ")
    void aGuestKeepsItsMemoryUntilAnotherHostCanOpenItsDisk(DiskAccess elsewhere) {
        ownerLosesIt();
        cluster.host("hv2").finds(DISK, elsewhere);
        assertThat(cluster.ticks(120).operations()).isEmpty();

        cluster.host("hv2").finds(DISK, DiskAccess.READ);
        assertThat(cluster.ticks(70).nodeOf("a")).isEqualTo("hv2");
    }

    @Test
    void anOlderAgentsWordThatItReachesTheShareIsNotEnough() {
        ownerLosesIt();

        assertThat(cluster.ticks(120).operations()).isEmpty();
    }

    @Test
    void aHostWhoseOwnGuestStallsOnTheShareIsNoWayOut() {
        ownerLosesIt();
        cluster.host("hv2").finds(DISK, DiskAccess.READ).vitals("b", Vitals.STALLED);

        assertThat(cluster.ticks(120).operations()).isEmpty();
    }

    @Test
    void aDiskOnALostMountIsRescuedAlthoughItsShareLooksWell() {
        cluster.host("hv1").finds(DISK, DiskAccess.MISSING).vitals("a", Vitals.STALLED);
        cluster.host("hv2").finds(DISK, DiskAccess.READ);

        assertThat(cluster.ticks(70).nodeOf("a")).isEqualTo("hv2");
    }

    @Test
    void aDiskThatHangsByItselfIsAProblem() {
        cluster.host("hv1").finds(DISK, DiskAccess.HUNG);
        cluster.ticks(2);

        assertThat(faults()).containsExactly("storage_lost/" + DISK);
    }

    @Test
    void aDefinitionOnAShareThatTheOwnerStillHasKeepsTheVmThere() {
        String disk = "\\\\fs\\data\\sql.vhdx";
        VmSpec sql = Specs.of("sql", 4).withDisks(List.of(new DiskSpec(disk, "vhdx")));
        cluster.running(sql.knownAs("id", "\\\\fs\\vms\\sql.vmcx"), "hv4");
        cluster.host("hv4").finds(disk, DiskAccess.MISSING).vitals("sql", Vitals.STALLED);
        cluster.host("hv5").finds(disk, DiskAccess.READ);

        assertThat(cluster.ticks(120).operations()).isEmpty();
    }

    @Test
    void whenAllLoseItNothingMovesAndThereIsOneFault() {
        cluster.hosts()
                .values()
                .forEach(host -> host.reaches(SHARE, ShareReach.HUNG).vitals("a", Vitals.STALLED));
        cluster.ticks(300);

        assertThat(cluster.operations()).isEmpty();
        assertThat(faults()).containsExactly("storage_lost//vms");
    }

    @Test
    void storageThatReturnsToOneHostAfterAnotherRestartsNothing() {
        cluster.hosts()
                .values()
                .forEach(host -> host.reaches(SHARE, ShareReach.HUNG).finds(DISK, DiskAccess.HUNG));
        cluster.ticks(300);
        cluster.hosts().values().stream()
                .sorted(Comparator.comparing(FakeHost::id).reversed())
                .forEach(host -> {
                    host.reaches(SHARE, QUICK).finds(DISK, DiskAccess.READ);
                    cluster.ticks(3);
                });

        assertThat(cluster.operations()).isEmpty();
    }

    private void allLoseIt() {
        cluster.hosts()
                .values()
                .forEach(host -> host.reaches(SHARE, ShareReach.HUNG).finds(DISK, DiskAccess.HUNG));
        cluster.ticks(30);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void afterAnOutageOfAllHostsTheOthersGetFiveMinutes(boolean coordinatorChanges) {
        allLoseIt();
        cluster.host("hv4").reaches(SHARE, QUICK).finds(DISK, DiskAccess.READ);
        cluster.ticks(5);
        if (coordinatorChanges) {
            cluster.newCoordinator();
        }

        assertThat(cluster.ticks(290).operations()).isEmpty();
        assertThat(cluster.ticks(25).nodeOf("a")).isEqualTo("hv4");
    }

    @Test
    void aHostThatHasRecoveredGetsTheUsualWaitNextTime() {
        allLoseIt();
        cluster.host("hv1").reaches(SHARE, QUICK).finds(DISK, DiskAccess.READ);
        cluster.host("hv4").reaches(SHARE, QUICK).finds(DISK, DiskAccess.READ);
        cluster.ticks(5);

        ownerLosesIt();

        assertThat(cluster.ticks(70).nodeOf("a")).isEqualTo("hv4");
    }

    @Test
    void aFencedHostKeepsItsVmUntilAnotherReachesTheShare() {
        allLoseIt();
        cluster.host("hv1").powerOff();
        cluster.ticks(60);
        assertThat(VmStates.of(cluster.vm("a"), cluster.view()).message())
                .isEqualTo("hv1 is down; it fails over when another host reaches its storage");

        cluster.host("hv4").reaches(SHARE, QUICK).finds(DISK, DiskAccess.READ);
        assertThat(cluster.ticks(3).nodeOf("a")).isEqualTo("hv4");
    }

    @Test
    void aMigrationIsCancelledOnlyIfItsTargetLosesADiskThatStays() {
        assertThat(cancellations("hv4", StoragePlan.NONE))
                .extracting(CancelOrder::reason)
                .containsExactly("hv4 does not reach " + DISK);
        assertThat(cancellations("hv1", StoragePlan.NONE)).isEmpty();
        assertThat(cancellations("hv4", new StoragePlan("/other", new TreeMap<>())))
                .isEmpty();
    }

    private List<CancelOrder> cancellations(String withoutShare, StoragePlan plan) {
        NodeId source = new NodeId("hv1");
        VmRecord placed = cluster.vm("a");
        cluster.put(
                placed.migrating(new Phase.Migrating(source, 1, new NodeId("hv4"), new OperationId("op-1"), 1, plan)));
        List<CancelOrder> orders = CancelOrder.forLostStorage(
                cluster.view().vms(),
                source,
                node -> HostAbilities.UNKNOWN.withShares(
                        Map.of(SHARE, node.value().equals(withoutShare) ? ShareReach.HUNG : QUICK)));
        cluster.put(placed);
        return orders;
    }

    @Test
    void aHostThatIsFarSlowerThanItsPeersIsAvoidedAndThenEmptiedLive() {
        cluster.host("hv1").reaches(SHARE, ShareReach.reachedIn(Duration.ofMillis(900)));
        cluster.ticks(100);
        assertThat(problems()).singleElement().asString().contains("hv1", "10 times slower");
        assertThat(cluster.operations()).isEmpty();

        cluster.ticks(40);
        assertThat(cluster.nodeOf("a")).isNotEqualTo("hv1");
        assertThat(cluster.movesBegun()).isOne();
    }

    @Test
    void aSlowFirstReadRaisesNoWarning() {
        cluster.host("hv1").reaches(SHARE, ShareReach.reachedIn(Duration.ofMillis(900)));
        cluster.ticks(10);

        assertThat(problems()).isEmpty();
    }

    @Test
    void storageThatIsSlowForAllBlamesNobody() {
        cluster.hosts().values().forEach(host -> host.reaches(SHARE, ShareReach.reachedIn(Duration.ofSeconds(2))));

        assertThat(cluster.ticks(200).operations()).isEmpty();
    }
}
