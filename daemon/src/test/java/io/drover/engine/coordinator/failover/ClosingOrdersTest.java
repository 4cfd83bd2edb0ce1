package io.drover.engine.coordinator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Specs;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.HostIdentity;
import io.drover.model.node.NodeRecordBuilder;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.NodeReport;
import io.drover.model.report.NodeReportBuilder;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmTraits;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Handles may be closed only if the computer that has them is proved dead. */
class ClosingOrdersTest {
    private static final VmId DB = new VmId("db");

    private final ClusterModel cluster = ClusterModel.of(3);

    @BeforeEach
    void nameTheComputers() {
        cluster.hosts().forEach((id, host) -> host.offers(HostAbilities.UNKNOWN.withComputer("PC-" + id)));
    }

    private void failOverFromFirstHost(String describedBy) {
        cluster.running(Specs.of("db", 4).withTraits(VmTraits.UNKNOWN.withHost(describedBy)), "hv1")
                .ticks(2);
        cluster.host("hv1").powerOff();
        cluster.ticks(15);
    }

    private List<String> closable() {
        NodeId owner = cluster.view().vm(DB).orElseThrow().phase().node().orElseThrow();
        NodeReport report = NodeReportBuilder.builder(
                        cluster.host(owner.value()).report())
                .guests(List.of())
                .build();
        return ClosingOrders.of(
                        cluster::view, cluster.nodes().values(), cluster.view().vms(), report)
                .stream()
                .flatMap(order -> order.computers().stream())
                .toList();
    }

    @Test
    void theFilesOfAFencedHostAreOrphansUntilItReturns() {
        failOverFromFirstHost("pc-hv1");
        assertThat(closable()).containsExactly("PC-hv1");

        cluster.newCoordinator().ticks(5);
        assertThat(closable()).containsExactly("PC-hv1");

        cluster.host("hv1").powerOn();
        cluster.ticks(5);
        assertThat(closable()).isEmpty();
    }

    @Test
    void theFencedHostIsNamedEvenIfTheVmWasLastDescribedByAnother() {
        failOverFromFirstHost("pc-hv3");
        assertThat(closable()).containsExactly("PC-hv1");

        cluster.newCoordinator().ticks(5);
        assertThat(closable()).containsExactly("PC-hv1");
    }

    @Test
    void aStartThatWasHeldUpElsewhereDoesNotEndTheClosing() {
        failOverFromFirstHost("pc-hv1");
        VmRecord db = cluster.vm("db");
        Instant at = db.lastFailover().orElseThrow().at();
        cluster.store(db.withFailure(new VmFailure(at, new NodeId("hv3"), "no memory", db.generation(), true)));

        assertThat(closable()).containsExactly("PC-hv1");
    }

    @Test
    void aDiskThatAnUnprotectedGuestOfTheFencedHostHasTooIsNot() {
        List<DiskSpec> disks = List.of(new DiskSpec("\\\\fs\\vms\\data.vhdx", "vhdx"));
        cluster.running(Specs.of("rescue", 1).withDisks(disks).withProtectionLevel(ProtectionLevel.MOVED), "hv1");
        cluster.running(Specs.of("db", 4).withDisks(disks).withTraits(VmTraits.UNKNOWN.withHost("pc-hv1")), "hv1")
                .ticks(2);
        cluster.host("hv1").powerOff();
        cluster.ticks(15);

        assertThat(cluster.view().vm(DB).orElseThrow().lastFailover()).isPresent();
        assertThat(closable()).isEmpty();
    }

    @Test
    void theTraitsNameAHostThatAnOlderCoordinatorHasNotRecorded() {
        failOverFromFirstHost("pc-hv1");
        cluster.newCoordinator()
                .put(NodeRecordBuilder.builder(cluster.node("hv1"))
                        .host(HostIdentity.UNKNOWN)
                        .build())
                .ticks(5);

        assertThat(closable()).containsExactly("pc-hv1");
    }

    @Test
    void aComputerThatHasJoinedUnderAnotherNameKeepsItsHandles() {
        failOverFromFirstHost("pc-hv1");
        cluster.host("hv3").offers(HostAbilities.UNKNOWN.withComputer("pc-hv1"));
        cluster.ticks(1);

        assertThat(closable()).isEmpty();
    }
}
