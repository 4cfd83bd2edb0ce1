package io.drover.engine.coordinator.status;

import static io.drover.engine.coordinator.status.EstimatedCluster.GIB;
import static io.drover.engine.coordinator.status.EstimatedCluster.SHARE;
import static io.drover.engine.coordinator.status.EstimatedCluster.vm;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.Specs;
import io.drover.engine.placement.SoundHosts;
import io.drover.model.problem.UnknownWait;
import io.drover.model.report.FailoverFacts;
import io.drover.model.report.HandleAccess;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.StorageFacts;
import io.drover.model.settings.LeaseTerms;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.VmSpec;
import io.drover.platform.messages.RemedyText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailoverEstimatorTest {
    private final EstimatedCluster cluster = new EstimatedCluster();

    @BeforeEach
    void runTwoVms() {
        cluster.model.device("hv2");
        cluster.run(vm("a"), vm("b"));
    }

    private Validation.Outlook outlook(String vm) {
        return Validation.failoverOf(cluster.model.vm(vm), cluster.view()).orElseThrow();
    }

    private FailoverEstimate estimate(String vm) {
        Validation.Outlook outlook = outlook(vm);
        return outlook.estimate().orElseThrow(() -> new AssertionError(outlook.why()));
    }

    private List<FailoverAdvice> advice() {
        return FailoverAdvice.of(Validation.of(cluster.view()));
    }

    @Test
    void aClusterWithOneSecondToPauseIsAdvisedOfTheCommandForSix() {
        assertThat(Advice.onTimeToPause(cluster.view()).map(RemedyText::of).orElseThrow())
                .endsWith("drover config set lease.pauseBefore=6s lease.toleratedInterruption=10s");

        cluster.model.settings(cluster.model.settings().with(Map.of("lease.pauseBefore", "6s", "lease.blip", "10s")));

        assertThat(cluster.model.settings().lease()).isEqualTo(LeaseTerms.HYPERV);
        assertThat(Advice.onTimeToPause(cluster.view()).map(RemedyText::of)).isEmpty();
    }

    private static VmSpec with(VmSpec vm, String setting, String value) {
        return VmSpec.SETTINGS.with(vm, VmSpec.SETTINGS.parse(Map.of(setting, value)));
    }

    @Test
    void aWellConfiguredClusterGetsFiguresAndNoAdvice() {
        assertThat(estimate("a").fencing()).hasMillis(13_350);
        assertThat(estimate("a").total()).contains(Duration.ofMillis(16_850));
        assertThat(estimate("a").knownAfterPowerLoss()).contains(Duration.ofMillis(5_250));
        assertThat(advice()).isEmpty();
    }

    @Test
    void fencingTakesTheLongestOfTheClustersLeaseTheHostsLeaseAndDetection() {
        cluster.set("lease.blip", "20s");
        assertThat(estimate("a").fencing()).hasMillis(23_350);
        cluster.report(new FailoverFacts(Duration.ofSeconds(30), false, StorageFacts.UNKNOWN));
        assertThat(estimate("a").fencing()).hasMillis(31_100);
        cluster.set("failover.suspectAfter", "40s");
        assertThat(estimate("a").fencing()).hasMillis(41_100);
    }

    @Test
    void aFencingDeviceThatFailsItsTestDoesNotCount() {
        cluster.model.host("hv3").findsDeviceOf("hv2", "gives no answer");

        assertThat(estimate("a").knownAfterPowerLoss()).isEmpty();
        assertThat(advice()).extracting(FailoverAdvice::id).containsExactly("fencing_device");
    }

    @ParameterizedTest
    @CsvSource({
        "DENIED, true, close_handles_denied/fs samba_timeout/fs",
        "NOT_CONFIGURED, true, no_smb_account/fs samba_timeout/fs",
        "UNSUPPORTED, true, close_handles_unsupported/fs samba_timeout/fs",
        "UNREACHABLE, true, not_checked/fs samba_timeout/fs",
        "ALLOWED, false, close_handles_off samba_timeout/fs",
        "DENIED, false, close_handles_off close_handles_denied/fs samba_timeout/fs"
    })
    void givesNoTotalUnlessHandlesCanBeClosed(HandleAccess.Status access, String setting, String expected) {
        cluster.report(access, OptionalLong.empty());
        cluster.set("failover.closeHandles", setting);

        assertThat(estimate("a").total()).isEmpty();
        assertThat(estimate("a").unknown()).containsExactly(UnknownWait.FILE_HANDLES);
        assertThat(advice()).extracting(FailoverAdvice::id).containsExactly(expected.split(" ", -1));
    }

    @Test
    void closingOverWinRmNeedsNoSetting() {
        cluster.report(HandleAccess.Status.ALLOWED_BY_WINRM, OptionalLong.empty());
        cluster.set("failover.closeHandles", "false");

        assertThat(estimate("a").total()).isPresent();
        assertThat(advice()).isEmpty();
    }

    @Test
    void aTargetThatReportsNoFactsIsNotAssumedToCloseHandles() {
        cluster.model.host("hv3").offers(SoundHosts.abilities("hv3", List.of()));

        assertThat(estimate("a").total()).isEmpty();
        assertThat(advice()).extracting(FailoverAdvice::id).containsExactly("not_checked/fs");
    }

    @Test
    void handlesOnSharedDisksAndClusterVolumesAreNotClosed() {
        cluster.model.off(vm("other").withDisks(vm("a").disks()).withUnleased(true));
        cluster.run(vm("csv").withDisks(List.of(new DiskSpec("C:\\ClusterStorage\\Volume1\\csv.vhdx", "vhdx"))));

        assertThat(estimate("a").total()).isEmpty();
        assertThat(estimate("b").total()).isPresent();
        assertThat(estimate("csv").total()).isEmpty();
        assertThat(advice()).extracting(FailoverAdvice::id).containsExactly("shared_disk", "cluster_volume");
    }

    @Test
    void theLocksOfAQemuGuestTakeAnUnknownTime() {
        cluster.model
                .hosts()
                .values()
                .forEach(host -> host.offers(HostAbilities.UNKNOWN).runsQemu());
        cluster.run(
                vm("a").withDefinition(""),
                vm("b").withDefinition(""),
                vm("diskless").withDefinition("").withDisks(List.of()));

        assertThat(estimate("a").unknown()).containsExactly(UnknownWait.FILE_LOCKS);
        assertThat(estimate("diskless").total()).contains(Duration.ofMillis(14_350));
        assertThat(advice()).extracting(FailoverAdvice::id).containsExactly("lock_timeout");
    }

    @Test
    void theShareNeedsSpaceForTheStateFilesOfAllVmsOfAHost() {
        cluster.report(HandleAccess.Status.ALLOWED, OptionalLong.of(22 * GIB / 10));
        assertThat(advice()).isEmpty();

        cluster.report(HandleAccess.Status.ALLOWED, OptionalLong.of(2 * GIB));
        assertThat(advice()).singleElement().satisfies(advice -> {
            assertThat(advice.id()).isEqualTo("free_space/" + SHARE);
            assertThat(RemedyText.of(advice.remedy())).contains("204.8 MiB");
        });
    }

    @Test
    void vmsTakeTheStartSlotsByPriority() {
        cluster.set("failover.startsPerNode", "1");
        cluster.run(with(vm("urgent"), "priority", "high"));
        assertThat(estimate("urgent").queue()).isZero();
        assertThat(estimate("b").queue()).hasSeconds(6);
        assertThat(advice()).isEmpty();

        IntStream.range(0, 9).forEach(number -> cluster.run(vm("more" + number)));
        assertThat(advice()).extracting(FailoverAdvice::id).containsExactly("start_limit");
    }

    @Test
    void aVmWaitsOnlyForDependenciesThatFailOverWithIt() {
        cluster.model.running(with(vm("elsewhere"), "readyAfter", "5m"), "hv3");
        cluster.run(with(vm("db"), "readyAfter", "20s"), with(vm("app"), "startAfter", "db,elsewhere"));

        assertThat(estimate("app").queue()).hasMillis(23_500);
        assertThat(estimate("app").total()).isPresent();
    }

    @Test
    void theBootOfADependencyTakesAnUnknownTimeAlsoForIndirectDependents() {
        cluster.run(
                with(vm("db"), "readyWhen", "heartbeat"),
                with(vm("app"), "startAfter", "db"),
                with(vm("web"), "startAfter", "app"));

        assertThat(estimate("db").total()).isPresent();
        assertThat(estimate("web").unknown()).containsExactly(UnknownWait.DEPENDENCIES);
    }

    @Test
    void aVmThatCannotFailOverHasNoEstimate() {
        cluster.run(Specs.onlyOn(vm("pinned"), "hv2"));

        assertThat(outlook("pinned").estimate()).isEmpty();
    }
}
