package io.drover.node.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.coordination.Epoch;
import io.drover.disk.BootMark;
import io.drover.disk.NodeDisk;
import io.drover.engine.lease.LeaseVoter.Answer;
import io.drover.model.NodeId;
import io.drover.model.UsualTerms;
import io.drover.model.node.RenewalNote;
import io.drover.model.node.RenewalSeen;
import io.drover.model.node.VoterSet;
import io.drover.model.settings.LeaseTerms;
import io.drover.node.TestDisk;
import io.drover.node.port.VoterCalls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalVoterTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final VoterSet FIRST = VoterSet.NONE.with(A);
    private static final Duration LEASE = LeaseTerms.UNSTORED.duration();
    private static final LeaseTerms LONGER = UsualTerms.lasting(LEASE.multipliedBy(3));

    private static final Instant AT = Instant.parse("2030-01-01T00:00:00Z");

    private final AtomicLong clock = new AtomicLong(-1_000_000);
    private final List<NodeDisk> disks = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void end() {
        disks.forEach(NodeDisk::close);
    }

    // ---- on a real disk

    @Test
    void revocationSurvivesARestart() throws Exception {
        LocalVoter localVoter = member();
        assertThat(localVoter.renew(B, 3, 1, Duration.ZERO).answer()).isEqualTo(new Answer.Granted());

        get(localVoter.revoke(B, 3, 1));

        assertThat(localVoter.renew(B, 3, 1, Duration.ZERO).answer()).isEqualTo(new Answer.Revoked());
        assertThat(open().renew(B, 3, 1, Duration.ZERO).answer()).isEqualTo(new Answer.Revoked());
        assertThat(open().renew(B, 4, 1, Duration.ZERO).answer()).isEqualTo(new Answer.Granted());
    }

    @Test
    void revocationThatCannotBeWrittenIsNotAnsweredAndHoldsAllTheSame() throws Exception {
        LocalVoter localVoter = member();
        breakDisk();

        assertThatThrownBy(() -> get(localVoter.revoke(B, 3, 1))).hasCauseInstanceOf(IOException.class);
        assertThat(localVoter.renew(B, 3, 1, Duration.ZERO).answer()).isEqualTo(new Answer.Revoked());

        repairDisk();
        get(localVoter.revoke(B, 3, 1));
        assertThat(open().renew(B, 3, 1, Duration.ZERO).answer()).isEqualTo(new Answer.Revoked());
    }

    @Test
    void voterThatCannotWriteDoesNotBeginToVote() throws Exception {
        member();
        LocalVoter next = unopened();
        breakDisk();

        assertThatThrownBy(() -> get(next.open())).hasCauseInstanceOf(IOException.class);

        assertThat(next.renew(B, 1, 1, Duration.ZERO).answer()).isInstanceOf(Answer.NotVoting.class);
    }

    @Test
    void onlyTheCoordinatorOfThePresentOrALaterEpochIsListenedTo() throws Exception {
        LocalVoter localVoter = member();
        assertThatThrownBy(() -> get(localVoter.revoke(B, 100_000, 0)))
                .hasMessageContaining("epoch: 0 (expected: >= 1)");

        localVoter.epochIs(new Epoch(7, B, AT, AT));
        assertThatThrownBy(() -> get(localVoter.revoke(B, 1, 6))).hasMessageContaining("epoch: 6 (expected: >= 7)");
        assertThatThrownBy(() -> get(localVoter.announce(FIRST.nowKnown(), Map.of(B, 1L), 6)))
                .hasMessageContaining("epoch: 6 (expected: >= 7)");
        assertThat(localVoter.renew(B, 1, 1, Duration.ZERO).answer()).isEqualTo(new Answer.Granted());

        get(localVoter.revoke(B, 1, 8));
        assertThat(localVoter.renew(B, 1, 1, Duration.ZERO).answer()).isEqualTo(new Answer.Revoked());
    }

    @Test
    void recreatedRecordsAreRecognisedAfterARestart() throws Exception {
        LocalVoter localVoter = member();
        localVoter.epochIs(new Epoch(1, B, AT, AT));
        localVoter.epochIs(new Epoch(2, A, AT.plusSeconds(5), AT));
        assertThat(localVoter.remembersOtherRecords()).isFalse();
        get(localVoter.open());

        LocalVoter next = unopened();
        next.epochIs(new Epoch(4, B, AT.plusSeconds(90), AT.plusSeconds(60)));
        assertThat(next.remembersOtherRecords()).isTrue();
    }

    @Test
    void renewalDoesNotTouchTheDisk() throws Exception {
        LocalVoter localVoter = member();
        breakDisk();

        assertThat(localVoter.renew(B, 1, 1, Duration.ZERO).answer()).isEqualTo(new Answer.Granted());
        assertThat(localVoter.renewals()).containsExactly(new RenewalSeen(B, 1, Duration.ZERO));
    }

    @Test
    void anEarlierProcessesPromiseCountsAtItsLongest() throws Exception {
        LocalVoter first = member();
        get(first.termsAre(LONGER));
        assertThat(first.renew(B, 1, 1, Duration.ZERO).promised()).isEqualTo(LONGER.duration());
        get(first.termsAre(LeaseTerms.UNSTORED));
        assertThat(first.renew(B, 1, 1, Duration.ZERO).promised()).isEqualTo(LEASE);
        assertThat(get(first.revoke(B, 1, 1))).isEqualTo(LONGER.duration());

        LocalVoter second = open();

        assertThat(get(second.revoke(A, 1, 1))).isEqualTo(LONGER.duration());
        clock.addAndGet(LONGER.duration().toNanos() + 1);
        get(second.tidy());
        assertThat(get(open().revoke(A, 1, 1))).isEqualTo(LEASE);
    }

    @Test
    void setOfVotersThatIsAnsweredForIsOnTheDisk() throws Exception {
        LocalVoter localVoter = member();
        VoterSet second = FIRST.nowKnown().with(B);

        assertThat(get(localVoter.announce(second, Map.of(), 1))).isEqualTo(new VoterCalls.Announced(2, ""));

        assertThat(localVoter.votersOnDisk()).isEqualTo(2);
        assertThat(open().voters()).isEqualTo(second);
        assertThat(get(open().announce(FIRST, Map.of(), 1))).isEqualTo(new VoterCalls.Announced(2, ""));
        assertThat(open().votersOnDisk()).isEqualTo(2);
    }

    @Test
    void damagedMemoryIsPutAsideAndMakesAVoterThatDoesNotVote() throws Exception {
        get(member().announce(FIRST.nowKnown(), Map.of(), 1));
        Path file = folder.resolve("voter");
        byte[] stored = Files.readAllBytes(file);
        stored[stored.length - 1] ^= 1;
        Files.write(file, stored);

        LocalVoter localVoter = open();

        assertThat(folder.resolve("voter.damaged")).exists();
        assertThat(localVoter.renew(B, 1, 1, Duration.ZERO).answer()).isInstanceOf(Answer.NotVoting.class);
        VoterSet later = FIRST.nowKnown().with(B).nowKnown();
        assertThat(get(localVoter.announce(later, Map.of(), 1)).refusal()).isNotEmpty();
        assertThat(localVoter.votersOnDisk()).isZero();
    }

    private LocalVoter member() throws Exception {
        LocalVoter localVoter = open();
        localVoter.isNew();
        assertThat(get(localVoter.announce(FIRST, Map.of(), 1)).refusal()).isEmpty();
        return localVoter;
    }

    private LocalVoter open() throws Exception {
        LocalVoter localVoter = unopened();
        get(localVoter.open());
        return localVoter;
    }

    /** The next process. All that the one before has answered for is on the disk. */
    private LocalVoter unopened() throws IOException {
        NodeDisk disk = new NodeDisk(folder, folder, new BootMark(5L << 40));
        disks.add(disk);
        return new LocalVoter(A, LeaseTerms.UNSTORED, disk.voter(), disk, clock::get);
    }

    private static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(20, TimeUnit.SECONDS);
    }

    /** A folder in the place of the draft cannot be written to, whoever tries. */
    private void breakDisk() throws IOException {
        Files.createDirectory(folder.resolve("voter.new"));
    }

    private void repairDisk() throws IOException {
        Files.delete(folder.resolve("voter.new"));
    }

    // ---- on a disk that takes its time

    private final TestDisk slow = new TestDisk();

    private LocalVoter onSlowDisk() {
        return new LocalVoter(A, LeaseTerms.UNSTORED, slow.voter(), slow, clock::get);
    }

    private LocalVoter memberOnSlowDisk() {
        LocalVoter localVoter = onSlowDisk();
        assertThat(localVoter.open()).isCompleted();
        localVoter.isNew();
        assertThat(localVoter.announce(FIRST, Map.of(), 1)).isCompleted();
        slow.beSlow();
        return localVoter;
    }

    @Test
    void voterPromisesNothingBeforeWhatItPromisesForIsOnItsDisk() {
        memberOnSlowDisk();
        LocalVoter next = onSlowDisk();
        assertThat(next.renew(B, 1, 1, Duration.ZERO).answer()).isInstanceOf(Answer.NotVoting.class);

        CompletableFuture<Void> opened = next.open().toCompletableFuture();
        assertThat(next.renew(B, 1, 1, Duration.ZERO).answer()).isInstanceOf(Answer.NotVoting.class);
        assertThat(opened).isNotDone();
        slow.write();

        assertThat(opened).isCompleted();
        assertThat(slow.voter().longestPromise()).isEqualTo(LEASE);
        assertThat(next.renew(B, 1, 1, Duration.ZERO).answer()).isEqualTo(new Answer.Granted());
    }

    @Test
    void nobodyIsPromisedMoreThanTheDiskKnowsOf() {
        LocalVoter localVoter = memberOnSlowDisk();

        CompletionStage<Void> learned = localVoter.termsAre(LONGER);
        assertThat(localVoter.renew(B, 1, 1, Duration.ZERO).promised()).isEqualTo(LEASE);
        slow.write();

        assertThat(learned).isCompleted();
        assertThat(slow.voter().longestPromise()).isEqualTo(LONGER.duration());
        assertThat(localVoter.renew(B, 1, 1, Duration.ZERO).promised()).isEqualTo(LONGER.duration());
    }

    @Test
    void aRepeatedRevocationAlsoWaitsForTheDisk() {
        LocalVoter localVoter = memberOnSlowDisk();

        CompletableFuture<Duration> first = localVoter.revoke(B, 3, 1).toCompletableFuture();
        CompletableFuture<Duration> second = localVoter.revoke(B, 3, 1).toCompletableFuture();
        assertThat(first).isNotDone();
        assertThat(second).isNotDone();
        assertThat(localVoter.isIdle()).isFalse();
        assertThat(localVoter.renew(B, 3, 1, Duration.ZERO).answer()).isEqualTo(new Answer.Revoked());
        slow.write();
        slow.write();

        assertThat(first).isCompleted();
        assertThat(second).isCompleted();
        assertThat(localVoter.isIdle()).isTrue();
        assertThat(slow.voter().memory().isRevoked(B, 3)).isTrue();
    }

    /** It was a voter with a lease that nobody remembers here, and its promises of then still live. */
    @Test
    void voterThatLostItsDiskWaitsForTheLongestLeaseThatThereWasOfLate() throws Exception {
        LocalVoter localVoter = open();
        assertThat(localVoter.revoke(B, 3, 1))
                .as("nobody has told it how long leases are")
                .isCompletedExceptionally();

        localVoter.longestLeaseIs(Duration.ofSeconds(30));

        assertThat(get(localVoter.revoke(B, 3, 1))).isGreaterThanOrEqualTo(Duration.ofSeconds(30));
    }

    @Test
    void voterThatLostItsDiskDoesNotForgetThatWhenItIsStartedAgain() throws Exception {
        open();
        LocalVoter second = open();
        assertThat(second.revoke(B, 3, 1)).isCompletedExceptionally();
        second.longestLeaseIs(Duration.ofSeconds(30));
        get(second.revoke(B, 3, 1));

        assertThat(get(open().revoke(B, 4, 1))).isGreaterThanOrEqualTo(Duration.ofSeconds(30));
    }

    @Test
    void voterThatLostItsDiskBelievesANodeThatSaysWhatItCountsOn() throws Exception {
        LocalVoter localVoter = open();
        localVoter.longestLeaseIs(LEASE);
        localVoter.renew(new VoterCalls.Request(A, 1, 1, Duration.ZERO, false, Optional.of(LEASE), RenewalNote.NONE));
        localVoter.renew(new VoterCalls.Request(B, 1, 1, Duration.ZERO, true, Optional.of(LEASE), RenewalNote.NONE));

        assertThat(get(localVoter.revoke(A, 1, 1)))
                .as("it may still count on what an earlier incarnation was promised")
                .isGreaterThan(LEASE);
        assertThat(get(localVoter.revoke(B, 1, 1))).isEqualTo(LEASE);
    }

    @Test
    void voterOfANodeThatNeverJoinedBeforeHasPromisedNothing() throws Exception {
        LocalVoter localVoter = open();
        localVoter.longestLeaseIs(Duration.ofSeconds(30));
        localVoter.isNew();

        assertThat(get(localVoter.revoke(B, 3, 1))).isLessThanOrEqualTo(LEASE);
    }

    @Test
    void promiseIsLongerThanUsualOnceThatIsOnTheDisk() throws Exception {
        LocalVoter localVoter = member();
        Duration more = LEASE.plusSeconds(2);
        breakDisk();
        assertThat(localVoter.renew(B, 1, 1, more).promised()).isEqualTo(LEASE);
        repairDisk();
        get(localVoter.announce(FIRST, Map.of(B, 0L), 1));

        assertThat(localVoter.renew(B, 1, 1, more).promised()).isEqualTo(more);

        assertThat(get(localVoter.revoke(B, 1, 1))).isGreaterThan(LEASE);
        assertThat(get(open().revoke(B, 2, 1))).as("after a restart").isGreaterThanOrEqualTo(more);
    }

    @Test
    void noPromiseIsLongerThanUsualByMoreThanAMinute() throws Exception {
        LocalVoter localVoter = member();
        localVoter.renew(B, 1, 1, Duration.ofHours(1));
        get(localVoter.announce(FIRST, Map.of(B, 0L), 1));

        assertThat(localVoter.renew(B, 1, 1, Duration.ofHours(1)).promised()).isEqualTo(LEASE.plusMinutes(1));
    }

    @Test
    void aStoredRevocationIsAnsweredWithoutAWrite() throws Exception {
        LocalVoter localVoter = member();
        breakDisk();

        assertThat(localVoter.learn(localVoter.voters())).isCompleted();
    }
}
