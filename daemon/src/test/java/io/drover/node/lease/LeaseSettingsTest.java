package io.drover.node.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.disk.BootMark;
import io.drover.disk.NodeDisk;
import io.drover.model.NodeId;
import io.drover.model.UsualTerms;
import io.drover.model.node.LeaseState;
import io.drover.model.node.NodeHome;
import io.drover.model.node.VoterSet;
import io.drover.model.settings.LeaseTerms;
import io.drover.node.Alone;
import io.drover.node.TestDisk;
import io.drover.node.TestLog;
import io.drover.node.TestLoop;
import io.drover.node.port.Disk;
import io.drover.node.port.NodeObserver;
import io.drover.node.watchdog.WatchdogPage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node makes of other terms and other voters while it holds its lease. It is the only voter itself. */
class LeaseSettingsTest {
    private static final NodeId SELF = new NodeId("a");
    private static final BootMark BOOT = new BootMark(5L << 40);
    private static final LeaseTerms TERMS = LeaseTerms.UNSTORED;
    private static final LeaseTerms QUICKER = new LeaseTerms(
            Duration.ofSeconds(2),
            TERMS.renewEvery().dividedBy(5),
            TERMS.pauseBefore(),
            TERMS.keepPaused(),
            TERMS.killTime(),
            TERMS.granularity(),
            TERMS.driftPpm());

    private final TestLoop loop = new TestLoop();
    private final WatchdogPage page = new WatchdogPage();
    private final TestDisk voterDisk = new TestDisk();
    private final LocalVoter localVoter = new LocalVoter(SELF, TERMS, voterDisk.voter(), voterDisk, loop::nanos);

    @TempDir
    private Path folder;

    private NodeDisk disk;
    private LeaseKeeper keeper;

    @BeforeEach
    void holdALease() {
        assertThat(localVoter.open()).isCompleted();
        assertThat(localVoter.announce(VoterSet.NONE.with(SELF), Map.of(), 1)).isCompleted();
        disk = new NodeDisk(folder, folder, BOOT);
        keeper = keeper(Disk.LeaseRecord.NOTHING);
        keeper.start(NodeHome.UNKNOWN);
        keeper.joined(1);
        loop.pass(TERMS.duration());
        assertThat(keeper.state(1)).isEqualTo(LeaseState.HELD);
    }

    @AfterEach
    void closeTheDisk() {
        disk.close();
    }

    private LeaseKeeper keeper(Disk.LeaseRecord kept) {
        return keeper(localVoter, kept);
    }

    private LeaseKeeper keeper(LocalVoter own, Disk.LeaseRecord kept) {
        VoterAccess access = new VoterAccess(SELF, own, new Alone(), Map.of());
        return new LeaseKeeper(loop, own, access, page, disk, kept, new TestLog(), new NodeObserver() {}, () -> 0.5);
    }

    private long renewalsWithin(Duration time) {
        long before = localVoter.granted();
        loop.pass(time);
        return localVoter.granted() - before;
    }

    @Test
    void watchdogKeepsItsDeadlineUntilRenewalsOfAShorterLeaseOvertakeIt() {
        LeaseTerms shorter = UsualTerms.lasting(Duration.ofSeconds(2));
        long promised = page.read().orElseThrow().killAt();
        keeper.termsAre(shorter, shorter);
        assertThat(page.read().orElseThrow().killAt()).isEqualTo(promised);

        loop.pass(TERMS.duration());

        long end = page.read().orElseThrow().killAt();
        assertThat(Duration.ofNanos(end - loop.nanos())).isLessThanOrEqualTo(shorter.duration());
        assertThat(page.fresh()).as("what a watchdog may rely upon").isLessThan(shorter.duration());
    }

    @Test
    void leaseIsRenewedAsOftenAsTheNewTermsSay() {
        Duration time = TERMS.renewEvery().multipliedBy(4);
        assertThat(renewalsWithin(time)).isEqualTo(4);

        keeper.termsAre(QUICKER, QUICKER);
        assertThat(keeper.terms()).isEqualTo(QUICKER);
        loop.pass(TERMS.renewEvery());

        assertThat(renewalsWithin(time)).isEqualTo(20);
    }

    @Test
    void nextProcessGoesByTheTermsAndVotersThatWereKnownLast() {
        VoterSet two = keeper.voters().nowKnown().with(new NodeId("b"));
        keeper.termsAre(QUICKER, QUICKER);
        keeper.votersAre(two);
        assertThat(keeper.voters()).isEqualTo(two);
        assertThat(localVoter.voters()).as("it votes by them as well").isEqualTo(two);
        disk.close();

        disk = new NodeDisk(folder, folder, BOOT);
        Disk.LeaseRecord kept = disk.lease();
        assertThat(kept.terms()).isEqualTo(QUICKER);
        assertThat(kept.voters()).isEqualTo(two);
    }

    @Test
    void agentThatStartsTellsTheWatchdogItsTermsAndThatItIsBack() {
        page.setStopped(true);
        LeaseTerms slow = UsualTerms.killing(Duration.ofSeconds(9));

        LeaseKeeper next = keeper(Disk.LeaseRecord.NOTHING.with(slow));
        assertThat(page.killTime()).isEqualTo(slow.killTime());
        assertThat(page.isStopped()).isTrue();
        next.start(NodeHome.UNKNOWN);

        assertThat(page.isStopped()).isFalse();
    }

    @Test
    void voterOfItsOwnPromisesAtOnce() {
        assertThat(keeper.goAway()).isCompleted();
    }

    @Test
    void pausedGuestsAreHeldByTheLeaseOnlyWhileTheMarkIsSet() {
        assertThat(keeper.isHoldMarkSet()).isFalse();
        keeper.setHoldMark(true);
        assertThat(keeper.isHoldMarkSet()).isTrue();
    }

    /** A voter that is started again waits for the longest promise that may be alive: no longer than it has to. */
    @Test
    void longerLeaseIsForgottenOnceNoPromiseOfItIsAlive() {
        LeaseTerms longer = UsualTerms.lasting(Duration.ofSeconds(40));
        keeper.termsAre(longer, longer);
        keeper.termsAre(TERMS, longer);
        loop.pass(Duration.ofSeconds(35));
        assertThat(voterDisk.voter().longestPromise()).isEqualTo(longer.duration());

        loop.pass(Duration.ofSeconds(35));

        assertThat(voterDisk.voter().longestPromise()).isEqualTo(TERMS.duration());
    }

    @Test
    void aVoterThatMayHaveLostItsDiskWaitsForTheLongestLease() {
        NodeId other = new NodeId("b");
        assertThat(localVoter.revoke(other, 1, 1)).as("its node is new").isCompleted();
        TestDisk lost = new TestDisk();
        LocalVoter blank = new LocalVoter(SELF, TERMS, lost.voter(), lost, loop::nanos);
        assertThat(blank.open()).isCompleted();
        LeaseKeeper next = keeper(blank, Disk.LeaseRecord.NOTHING);
        next.joined(2);
        assertThat(blank.revoke(other, 1, 1)).isCompletedExceptionally();

        next.termsAre(TERMS, UsualTerms.lasting(Duration.ofSeconds(30)));

        assertThat(blank.revoke(other, 1, 1).toCompletableFuture().join())
                .isGreaterThanOrEqualTo(Duration.ofSeconds(30));
    }
}
