package io.drover.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.HostEndpoint;
import io.drover.model.report.DiskAccess;
import io.drover.model.report.DiskUse;
import io.drover.model.report.EndpointAnswer;
import io.drover.model.report.HostObservation;
import io.drover.model.report.ObservationOrder;
import io.drover.model.report.PracticeProbe;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.VmSpec;
import io.drover.node.port.HostProbes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostObserverTest {
    private static final NodeId SILENT = new NodeId("hv2");
    private static final VmSpec DB = VmSpec.of(new VmId("db"), 1L << 30);
    private static final String SHARE = "\\\\fs\\vms";

    private final TestLoop loop = new TestLoop();
    private Optional<String> identity = Optional.empty();
    private DiskAccess access = DiskAccess.READ;
    private CompletableFuture<DiskUse> use = CompletableFuture.completedFuture(DiskUse.OPEN);
    private Set<VmId> wanted = Set.of();
    private int requests;
    private final List<String> probed = new ArrayList<>();

    private final ShareChecks shares = new ShareChecks(loop, new EmptyHost(0) {
        @Override
        public CompletionStage<DiskAccess> access(DiskSpec disk) {
            return CompletableFuture.completedStage(access);
        }
    });

    private final HostProbes probes = new HostProbes() {
        @Override
        public List<HostEndpoint> ownEndpoints() {
            return List.of();
        }

        @Override
        public CompletionStage<Optional<String>> identify(String address) {
            probed.add(address);
            return CompletableFuture.completedStage(identity);
        }

        @Override
        public CompletionStage<DiskUse> diskUse(VmSpec vm) {
            return use;
        }

        @Override
        public CompletionStage<Void> requestDisks(VmSpec vm) {
            requests++;
            return CompletableFuture.completedStage(null);
        }
    };

    private final HostObserver observer =
            new HostObserver(loop, probes, shares, ClusterSettings.DEFAULTS::lease, () -> {});

    private HostObservation after(int seconds) {
        for (int second = 0; second < seconds; second++) {
            observer.obey(List.of(new ObservationOrder(
                    SILENT, 1, List.of(new HostEndpoint("smb://hv2", "own")), List.of(DB), wanted)));
            checkShare();
        }
        return observer.report().hosts().get(SILENT);
    }

    private void checkShare() {
        shares.check(Map.of(SHARE, List.of(SHARE + "\\db.vhdx")), List.of());
        loop.pass(Duration.ofSeconds(1));
    }

    @Test
    void aRunningHostIsProbedRarelyAndOnlyUntilItAnswersAndThatIsNoEvidence() {
        identity = Optional.of("own");
        PracticeProbe trial = new PracticeProbe(
                SILENT,
                List.of(
                        new HostEndpoint("smb://a", "other"),
                        new HostEndpoint("smb://b", "own"),
                        new HostEndpoint("smb://c", "own")));

        for (int second = 0; second < 100; second++) {
            observer.offer(trial);
            loop.pass(Duration.ofSeconds(1));
        }

        assertThat(probed).containsExactly("smb://a", "smb://b", "smb://a", "smb://b");
        assertThat(observer.report().unanswered()).isEmpty();
        assertThat(observer.report().answered()).containsExactly(SILENT);
        assertThat(observer.report().hosts()).isEmpty();
    }

    @Test
    void anotherMachineAtTheAddressIsNoSignOfLife() {
        identity = Optional.of("other");

        assertThat(after(2).answer()).isEqualTo(EndpointAnswer.PENDING);
        assertThat(after(2).answer()).isEqualTo(EndpointAnswer.NONE);
    }

    @Test
    void anAnswerCountsForThirtySecondsOfProbing() {
        identity = Optional.of("own");
        assertThat(after(1).answer()).isEqualTo(EndpointAnswer.CURRENT);

        identity = Optional.empty();
        loop.suspend(Duration.ofMinutes(5));
        assertThat(after(28).answer()).isEqualTo(EndpointAnswer.RECENT);
        assertThat(after(3).answer()).isEqualTo(EndpointAnswer.NONE);
    }

    @Test
    void anAnswerFromAnEarlierSilenceIsForgotten() {
        identity = Optional.of("own");
        after(1);
        observer.obey(List.of());
        loop.pass(Duration.ofSeconds(2));
        identity = Optional.empty();

        assertThat(after(6).answer()).isEqualTo(EndpointAnswer.NONE);
    }

    @ParameterizedTest
    @CsvSource({"MISSING", "HUNG", "UNKNOWN"})
    void aShareThatWasLostWithTheHostIsInterruptedUntilAMinuteAfterItsReturn(DiskAccess failure) {
        checkShare();
        access = failure;
        assertThat(after(1).interruptedShares()).containsExactly(SHARE);
        after(20);

        access = DiskAccess.READ;
        assertThat(after(55).interruptedShares()).containsExactly(SHARE);
        assertThat(after(12).interruptedShares()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"READ", "DENIED", "UNKNOWN"})
    void aShareThatAnswersAsAlwaysDelaysNothing(DiskAccess usual) {
        access = usual;
        checkShare();

        assertThat(after(1).interruptedShares()).isEmpty();
    }

    @Test
    void disksStopCountingAsFreeWhenTheirCheckHangs() {
        use = CompletableFuture.completedFuture(DiskUse.FREE);
        assertThat(after(1).disks()).containsEntry(DB.id(), DiskUse.FREE);

        use = new CompletableFuture<>();
        assertThat(after(5).disks()).containsEntry(DB.id(), DiskUse.UNKNOWN);
    }

    @Test
    void disksAreRequestedOnlyForAVmThatCouldStartElsewhere() {
        after(10);
        assertThat(requests).isZero();

        wanted = Set.of(DB.id());
        after(2);
        assertThat(requests).isOne();
    }

    @Test
    void theFirstEmptyOrdersOfANewCoordinatorLoseNoEvidence() {
        after(4);
        observer.obey(List.of());
        loop.pass(Duration.ofMillis(500));

        assertThat(after(1).answer()).isEqualTo(EndpointAnswer.NONE);
    }

    @Test
    void anAnswerThatExpiresWithoutACoordinatorIsNotAFailedCheck() {
        use = CompletableFuture.completedFuture(DiskUse.FREE);
        after(1);
        loop.pass(Duration.ofSeconds(10));

        assertThat(after(0).disks()).containsEntry(DB.id(), DiskUse.PENDING);
        assertThat(after(1).disks()).containsEntry(DB.id(), DiskUse.FREE);
    }
}
