package io.drover.node.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.disk.BootMark;
import io.drover.disk.DeadlineFile;
import io.drover.disk.NodeDisk;
import io.drover.engine.agent.NodeCore;
import io.drover.engine.guard.Deadlines;
import io.drover.engine.lease.Drift;
import io.drover.model.LeaseState;
import io.drover.model.LeaseTerms;
import io.drover.model.NodeId;
import io.drover.model.RenewalOutcome;
import io.drover.model.VmId;
import io.drover.model.VoterSet;
import io.drover.node.TestDisk;
import io.drover.node.TestLog;
import io.drover.node.TestLoop;
import io.drover.node.guard.GuardPage;
import io.drover.node.port.Disk;
import io.drover.node.port.NodeObserver;
import io.drover.node.port.VoterCalls;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In virtual time, with voters that are real and the files that a host has. */
class LeaseKeeperTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final NodeId C = new NodeId("c");
    private static final BootMark BOOT = new BootMark(5L << 40);
    private static final LeaseTerms TERMS = new LeaseTerms(
            Duration.ofSeconds(2),
            Duration.ofMillis(100),
            Duration.ofMillis(500),
            Duration.ofMillis(500),
            Duration.ofMillis(500),
            Duration.ofMillis(50),
            500);

    /** What a promise is worth to a node whose clock may be wrong. */
    private static final Duration LENGTH = new Drift(TERMS.driftPpm()).shortest(TERMS.duration());

    private final TestLoop loop = new TestLoop();
    private final TestLog log = new TestLog();
    private final Map<NodeId, LocalVoter> desks = new TreeMap<>();
    private final Map<NodeId, String> addresses = new TreeMap<>();
    private final Set<NodeId> silent = new HashSet<>();
    private final Told told = new Told();
    private final List<VoterCalls.Request> requests = new ArrayList<>();
    private Duration othersBehind = Duration.ZERO;

    @TempDir
    private Path folder;

    private VoterSet voters = VoterSet.NONE;
    private GuardPage file;
    private NodeDisk disk;

    @BeforeEach
    void begin() throws IOException {
        for (NodeId node : List.of(A, B, C)) {
            TestDisk voters = new TestDisk();
            LocalVoter desk = new LocalVoter(node, TERMS, voters.voter(), voters, loop::nanos);
            assertThat(desk.open()).isCompleted();
            desk.isNew();
            desks.put(node, desk);
            addresses.put(node, node + ":7400");
            announce(this.voters.with(node));
        }
        start(BOOT);
    }

    private void announce(VoterSet next) {
        desks.values()
                .forEach(desk -> assertThat(desk.announce(next, Map.of(), 1))
                        .isCompletedWithValue(new VoterCalls.Announced(next.version(), "")));
        voters = next.nowKnown();
    }

    @AfterEach
    void end() {
        disk.close();
        assertThat(log.defects()).isEmpty();
    }

    private void start(BootMark boot) throws IOException {
        file = DeadlineFile.open(folder.resolve("deadlines"), boot);
        disk = new NodeDisk(folder, folder, boot);
    }

    /** The agent's process ends, and the next one begins. */
    private void restart(BootMark boot) throws IOException {
        loop.end();
        disk.close();
        start(boot);
    }

    private LeaseKeeper keeper() {
        Disk.LeaseRecord kept = disk.lease();
        LocalVoter own = desks.get(A);
        VoterAccess access = new VoterAccess(A, own, new Wire(), kept.addresses());
        LeaseKeeper keeper = new LeaseKeeper(loop, own, access, file, disk, kept, log, told, () -> 0.5);
        keeper.onChange(() -> told.changed(keeper));
        keeper.start();
        if (kept.addresses().isEmpty()) {
            keeper.termsAre(TERMS, TERMS);
            keeper.addressesAre(addresses);
        }
        return keeper;
    }

    private LeaseKeeper held(long incarnation) {
        LeaseKeeper keeper = keeper();
        keeper.joined(incarnation);
        assertThat(keeper.state(incarnation)).isEqualTo(LeaseState.HELD);
        loop.pass(Duration.ofSeconds(1));
        return keeper;
    }

    private Deadlines deadlines() {
        return file.read().orElseThrow();
    }

    @Test
    void leaseIsHeldOnceAMajorityPromisesAndTheGuardIsToldItsEnd() {
        silent.addAll(List.of(B, C));
        LeaseKeeper keeper = keeper();
        keeper.joined(1);
        assertThat(keeper.state()).isEqualTo(LeaseState.NONE);
        assertThat(file.read()).isEmpty();

        silent.remove(B);
        long asked = loop.nanos();
        keeper.renew();

        assertThat(keeper.state()).isEqualTo(LeaseState.HELD);
        assertThat(deadlines())
                .isEqualTo(new Deadlines(
                        1,
                        asked + LENGTH.minus(TERMS.pauseBefore().dividedBy(2)).toNanos(),
                        asked + LENGTH.toNanos(),
                        asked
                                + LENGTH.plus(TERMS.keepPaused())
                                        .plus(TERMS.pauseBefore())
                                        .toNanos()));
        assertThat(told.states).containsExactly(LeaseState.HELD);
        loop.pass(TERMS.duration().multipliedBy(3));
        assertThat(keeper.left().orElseThrow())
                .as("it is renewed again and again")
                .isGreaterThanOrEqualTo(LENGTH.minus(TERMS.renewEvery()));
        assertThat(told.states).containsExactly(LeaseState.HELD);
    }

    @Test
    void leaseOutlivesOneVoterAndEndsWithTwo() {
        LeaseKeeper keeper = held(1);
        silent.add(B);
        loop.pass(TERMS.duration().multipliedBy(3));
        assertThat(keeper.state()).isEqualTo(LeaseState.HELD);

        silent.add(C);
        long end = deadlines().killAt();
        loop.pass(TERMS.duration().multipliedBy(2));

        assertThat(keeper.state()).isEqualTo(LeaseState.GIVEN_UP);
        assertThat(deadlines().killAt()).isEqualTo(end);
        assertThat(told.states)
                .containsExactly(LeaseState.HELD, LeaseState.ENDING, LeaseState.NONE, LeaseState.GIVEN_UP);
        // An alarm never rings too early, and a nanosecond late.
        assertThat(told.moments.subList(1, 4))
                .containsExactly(
                        end - TERMS.pauseBefore().toNanos() + 1,
                        end + 1,
                        end + TERMS.keepPaused().toNanos() + 1);
    }

    @Test
    void agentThatIsStartedAgainRenewsBeforeItHasJoined() throws Exception {
        held(4);
        Deadlines left = deadlines();
        restart(BOOT);

        LeaseKeeper second = keeper();

        assertThat(second.inherited(5)).isPresent();
        assertThat(deadlines().killAt() - left.killAt())
                .as("the guard is told nothing earlier")
                .isNotNegative();
        assertThat(second.state()).isEqualTo(LeaseState.HELD);
        assertThat(second.incarnation()).isEqualTo(4);
        assertThat(second.state(5)).as("nobody has promised it anything").isEqualTo(LeaseState.NONE);
        second.joined(5);
        assertThat(second.incarnation()).isEqualTo(5);
        assertThat(second.state(5)).isEqualTo(LeaseState.HELD);
    }

    @Test
    void nothingIsRenewedAfterARestartOfTheHostBeforeTheNodeHasJoined() throws Exception {
        held(4);
        restart(new BootMark(6L << 40));

        LeaseKeeper second = keeper();
        loop.pass(TERMS.duration());

        assertThat(second.incarnation()).isZero();
        assertThat(second.state()).isEqualTo(LeaseState.NONE);
        assertThat(second.inherited(5)).isEmpty();
        assertThat(file.read()).isEmpty();
        second.joined(5);
        assertThat(second.state(5)).as("what else was learned is kept").isEqualTo(LeaseState.HELD);
    }

    @Test
    void revocationIsToldOnceAndTheNextIncarnationIsPromised() {
        LeaseKeeper keeper = held(1);

        assertThat(desks.get(B).revoke(A, 1, 1)).isCompleted();
        loop.pass(TERMS.duration().dividedBy(2));

        assertThat(told.revoked).containsExactly(1L);
        assertThat(keeper.isRevoked(1)).isTrue();
        assertThat(keeper.isRevoked(2)).isFalse();
        keeper.joined(2);
        assertThat(keeper.inherited(2)).isPresent();
        assertThat(keeper.state(2)).isEqualTo(LeaseState.HELD);
        loop.pass(TERMS.duration());
        assertThat(told.revoked).containsExactly(1L);
    }

    @Test
    void newerVotersAreLearnedFromAnAnswer() {
        LeaseKeeper keeper = held(1);
        VoterSet next = voters.without(C);
        assertThat(desks.get(B).announce(next, Map.of(), 1)).isCompleted();

        loop.pass(TERMS.renewEvery());

        assertThat(keeper.voters()).isEqualTo(next);
        assertThat(keeper.state()).isEqualTo(LeaseState.HELD);
    }

    @Test
    void holdMarkOfTheGuardIsToldOnce() {
        LeaseKeeper keeper = held(1);
        int before = told.marks.size();

        file.setHeld(true);
        loop.pass(TERMS.renewEvery().multipliedBy(5));
        assertThat(told.marks.subList(before, told.marks.size())).containsExactly(true);
        keeper.setHoldMark(false);
        loop.pass(TERMS.renewEvery().multipliedBy(5));

        assertThat(file.isHeld()).isFalse();
        assertThat(told.marks).as("its own doing is no news").hasSize(before + 1);
    }

    @Test
    void answersOfEachVoterAndWhatWasLeftAtARenewalAreTold() {
        LeaseKeeper keeper = held(1);
        assertThat(told.answers).containsOnly("a GRANTED", "b GRANTED", "c GRANTED");
        assertThat(told.margins)
                .hasSizeGreaterThan(5)
                .allSatisfy(margin -> assertThat(margin).isPositive().isLessThan(TERMS.duration()));
        assertThat(desks.get(B).granted()).isPositive();

        silent.add(C);
        loop.pass(TERMS.renewEvery().multipliedBy(2));
        assertThat(told.answers).contains("c SILENT").doesNotContain("b REVOKED");
        assertThat(desks.get(B).revoke(A, keeper.incarnation(), 1)).isCompleted();
        loop.pass(TERMS.renewEvery());
        assertThat(told.answers).contains("b REVOKED");
        assertThat(desks.get(B).refused()).isPositive();
    }

    @Test
    void guardIsToldHowLongAWatchdogMayBeFed() {
        held(1);

        assertThat(file.killTime()).isEqualTo(TERMS.killTime());
        assertThat(file.fresh()).isEqualTo(LENGTH.minus(TERMS.renewEvery().multipliedBy(2)));
    }

    @Test
    void guestsOfAnAgentThatGoesAwayHaveAMinuteOnceAMajorityPromisesThat() {
        LeaseKeeper keeper = held(1);
        silent.addAll(List.of(B, C));

        CompletionStage<Void> promised = keeper.goAway();
        loop.pass(TERMS.renewEvery().multipliedBy(3));
        assertThat(promised.toCompletableFuture()).isNotDone();
        silent.remove(C);
        loop.pass(TERMS.renewEvery());

        assertThat(promised).isCompleted();
        assertThat(keeper.left().orElseThrow()).isGreaterThan(Duration.ofSeconds(55));
        assertThat(desks.get(C).revoke(A, 1, 1).toCompletableFuture().join()).isGreaterThan(Duration.ofSeconds(55));
    }

    /** Otherwise a host that dies soon after would be waited for as if its agent were still away. */
    @Test
    void nextIncarnationGivesBackWhatItDoesNotNeedOnceItHoldsALease() {
        LeaseKeeper keeper = held(1);
        keeper.goAway();
        loop.pass(TERMS.renewEvery());

        keeper.joined(2);
        loop.pass(TERMS.renewEvery().multipliedBy(4));

        assertThat(keeper.inherited(2).orElseThrow().endsIn()).isLessThanOrEqualTo(TERMS.duration());
        assertThat(desks.get(C).revoke(A, 2, 1).toCompletableFuture().join()).isLessThanOrEqualTo(TERMS.duration());
    }

    @Test
    void voteIsNeededWhereTheOthersThatAnswerAreNoMajority() {
        LeaseKeeper keeper = held(1);
        assertThat(keeper.isVoteNeeded()).isFalse();

        silent.add(B);
        loop.pass(TERMS.renewEvery().multipliedBy(5));
        askAs(C, Duration.ZERO);
        assertThat(keeper.isVoteNeeded()).isTrue();
        announce(voters.without(B));
        loop.pass(TERMS.renewEvery().multipliedBy(5));
        askAs(C, Duration.ZERO);
        assertThat(keeper.isVoteNeeded())
                .as("of two voters both have to answer")
                .isTrue();
    }

    /** All agents are stopped at once: each goes as soon as the others have what they need from it. */
    @Test
    void voteIsNotNeededByANodeThatWasPromisedEnoughToBeWithoutIt() {
        LeaseKeeper keeper = held(1);
        silent.add(B);
        loop.pass(TERMS.renewEvery().multipliedBy(5));
        askAs(C, Duration.ZERO);
        assertThat(keeper.isVoteNeeded()).isTrue();

        askAs(C, PlannedAbsence.ABSENCE);

        assertThat(keeper.isVoteNeeded()).isFalse();
    }

    private void askAs(NodeId node, Duration wanted) {
        desks.get(A).renew(node, 1, voters.version(), wanted);
        loop.pass(TERMS.renewEvery());
    }

    /** What was to ring at its end has stood still as long as the host. */
    @Test
    void leaseThatEndedWhileTheHostWasSuspendedIsSaidToBeOverAtTheNextRenewalThoughNobodyAnswers() {
        held(1);
        announce(voters.without(A));
        loop.pass(TERMS.renewEvery().multipliedBy(3));
        silent.addAll(List.of(B, C));
        assertThat(told.states).containsExactly(LeaseState.HELD);

        loop.suspend(Duration.ofMinutes(1));
        loop.pass(TERMS.renewEvery());

        assertThat(told.states).containsExactly(LeaseState.HELD, LeaseState.GIVEN_UP);
    }

    @Test
    void nextIncarnationKnowsWhatTheLastOneHasLeft() {
        LeaseKeeper keeper = held(1);
        NodeLease first = new NodeLease(keeper, 1, disk);
        SortedSet<VmId> guests = new TreeSet<>(Set.of(new VmId("vm1")));
        assertThat(first.isHoldMarkSet()).isFalse();
        first.setHoldMark(true);
        first.keepClustered(guests);
        assertThat(desks.get(B).revoke(A, 1, 1)).isCompleted();
        loop.pass(TERMS.renewEvery());
        assertThat(first.isRevoked()).isTrue();

        keeper.joined(2);

        NodeLease second = new NodeLease(keeper, 2, disk);
        assertThat(second.isRevoked()).isFalse();
        assertThat(second.isHoldMarkSet()).isTrue();
        assertThat(second.clustered()).contains(guests);
        assertThat(second.inherited(loop.instant()).orElseThrow().pausesAt())
                .isBetween(loop.instant(), loop.instant().plus(TERMS.duration()));
    }

    @Test
    void earlierPromisesAreGivenUpOnlyOnceTheNewIncarnationHoldsItsOwnLease() throws Exception {
        held(4);
        restart(BOOT);
        requests.clear();
        LeaseKeeper keeper = keeper();
        loop.pass(TERMS.duration());
        assertThat(keeper.lastIncarnation()).isEqualTo(4);
        assertThat(requests).isNotEmpty().noneMatch(VoterCalls.Request::isEarlierOver);

        keeper.joined(5);
        loop.pass(TERMS.renewEvery());
        assertThat(requests.get(requests.size() - 1).isEarlierOver()).isTrue();
    }

    @Test
    void aClockThatIsAheadOfMostVotersIsNoticed() {
        othersBehind = Duration.ofDays(1);
        LeaseKeeper keeper = held(1);
        assertThat(keeper.clockAhead()).isEqualTo(Duration.ofDays(1));

        othersBehind = Duration.ZERO;
        loop.pass(TERMS.renewEvery());
        assertThat(keeper.clockAhead()).isZero();
    }

    @Test
    void theGuardLeavesTimeToSaveGuestsOnceTheLeaseIsGivenUp() {
        announce(voters.without(A));
        LeaseKeeper keeper = held(1);
        List<LeaseState> heard = new ArrayList<>();
        new NodeLease(keeper, 1, disk).onChange(() -> heard.add(keeper.state()));
        silent.addAll(List.of(B, C));
        Deadlines before = deadlines();

        loop.pass(TERMS.duration().multipliedBy(2));

        assertThat(heard).endsWith(LeaseState.GIVEN_UP);
        assertThat(deadlines()).isEqualTo(before.clearingLater(NodeCore.SAVING));
    }

    /** Other voters, as they are reached from here. One that is silent does not answer within the deadline. */
    private final class Wire implements VoterCalls {
        private <T> CompletionStage<T> ask(
                String address, Duration deadline, Function<LocalVoter, CompletionStage<T>> question) {
            NodeId voter = new NodeId(address.substring(0, address.indexOf(':')));
            if (!silent.contains(voter)) {
                return question.apply(desks.get(voter));
            }
            CompletableFuture<T> answer = new CompletableFuture<>();
            loop.after(deadline, () -> answer.completeExceptionally(new TimeoutException()));
            return answer;
        }

        @Override
        public CompletionStage<Renewed> renew(String address, Request request, Duration deadline) {
            requests.add(request);
            return ask(
                    address,
                    deadline,
                    desk -> CompletableFuture.completedStage(
                            desk.renew(request).toRenewed().at(loop.instant().minus(othersBehind))));
        }

        @Override
        public CompletionStage<Duration> revoke(
                String address, NodeId node, long incarnation, long epoch, Duration deadline) {
            return ask(address, deadline, desk -> desk.revoke(node, incarnation, epoch));
        }

        @Override
        public CompletionStage<Announced> announce(
                String address, VoterSet voters, Map<NodeId, Long> revoked, long epoch, Duration deadline) {
            return ask(address, deadline, desk -> desk.announce(voters, revoked, epoch));
        }
    }

    private final class Told implements NodeObserver {
        private final List<LeaseState> states = new ArrayList<>();
        private final List<Long> moments = new ArrayList<>();
        private final List<Long> revoked = new ArrayList<>();
        private final List<Boolean> marks = new ArrayList<>();
        private final List<String> answers = new ArrayList<>();
        private final List<Duration> margins = new ArrayList<>();

        void changed(LeaseKeeper keeper) {
            marks.add(keeper.isHoldMarkSet());
            if (states.isEmpty() || states.get(states.size() - 1) != keeper.state()) {
                states.add(keeper.state());
                moments.add(loop.nanos());
            }
            if (keeper.isRevoked(keeper.incarnation())) {
                revoked.add(keeper.incarnation());
            }
        }

        @Override
        public void voterAsked(NodeId voter, RenewalOutcome answer) {
            answers.add(voter + " " + answer);
        }

        @Override
        public void leaseRenewed(Duration before) {
            margins.add(before);
        }
    }
}
