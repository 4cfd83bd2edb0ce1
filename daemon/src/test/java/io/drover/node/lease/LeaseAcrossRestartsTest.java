package io.drover.node.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.disk.BootMark;
import io.drover.engine.watchdog.Deadlines;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.LeaseState;
import io.drover.model.node.NodeHome;
import io.drover.model.node.RenewalNote;
import io.drover.model.node.VoterSet;
import io.drover.model.vm.ProtectedGuests;
import io.drover.node.port.Disk;
import io.drover.node.port.VoterCalls;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What happens to a lease and a vote when the agent or the host restarts. */
class LeaseAcrossRestartsTest extends LeaseKeeperFixture {

    /** The agent's process ends, and the next one begins. */
    private void restart(BootMark boot) throws IOException {
        loop.end();
        disk.close();
        start(boot);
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

    /** Its join may be stored but unanswered. The coordinator must still count these renewals as signs of life. */
    @Test
    void aRestartedAgentTellsTheVotersWhereItIsJoiningFrom() throws Exception {
        held(4);
        restart(BOOT);
        requests.clear();

        keeper();
        loop.pass(TERMS.duration());

        assertThat(requests).extracting(VoterCalls.Request::note).containsOnly(RenewalNote.joining(NodeHome.UNKNOWN));
    }

    @Test
    void agentRenewsAsTheIncarnationThatTheWatchdogKnowsIfItsDiskWasSlower() throws Exception {
        held(4);
        restart(BOOT);
        Disk.LeaseRecord before = disk.lease();
        keeper().joined(5);
        disk.keep(before);
        restart(BOOT);

        assertThat(keeper().incarnation()).isEqualTo(5);
    }

    @Test
    void restartedAgentTakesNoLeaseFromReplacedVotersIfItsDiskMissedTheChange() throws Exception {
        held(4);
        restart(BOOT);
        Disk.LeaseRecord before = disk.lease();
        VoterSet replaced = voters.forcedTo(B);
        assertThat(localVoters.get(B).announce(replaced, Map.of(), 1)).isCompleted();
        assertThat(keeper().voters()).isEqualTo(replaced);
        disk.keep(before);
        restart(BOOT);
        silent.add(B);

        LeaseKeeper keeper = keeper();
        loop.pass(TERMS.duration());
        assertThat(keeper.state())
                .as("the old majority answers, but nobody would revoke its promises")
                .isEqualTo(LeaseState.NONE);

        silent.remove(B);
        loop.pass(TERMS.duration());
        assertThat(keeper.state()).isEqualTo(LeaseState.HELD);
    }

    @Test
    void agentWithANewFolderResumesOnlyTheLeaseThatTheWatchdogGoesBy() throws Exception {
        held(4);
        disk.keep(Disk.LeaseRecord.NOTHING);
        restart(BOOT);
        LeaseKeeper second = keeper();
        second.votersAre(voters);

        second.resume(5);
        assertThat(second.state()).isEqualTo(LeaseState.NONE);
        second.resume(4);

        assertThat(second.state(4)).isEqualTo(LeaseState.HELD);
        restart(BOOT);
        assertThat(keeper().incarnation()).isEqualTo(4);
    }

    @Test
    void aRestartedAgentAllowsForItsGuestsBeforeItHasPolledThem() throws Exception {
        held(4);
        disk.keep(ProtectedGuests.named(
                IntStream.range(0, 200).mapToObj(i -> new VmId("vm" + i)).toArray(VmId[]::new)));

        assertThat(leadAfterRestart()).isGreaterThan(Duration.ofSeconds(3));
    }

    /** Returns how long before the end of the lease the watchdog process would pause guests, under an agent that cannot join. */
    private Duration leadAfterRestart() throws IOException {
        restart(BOOT);
        keeper();
        loop.pass(TERMS.duration());
        return Duration.ofNanos(deadlines().killAt() - deadlines().holdAt());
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
        assertThat(localVoters.get(C).revoke(A, 1, 1).toCompletableFuture().join())
                .isGreaterThan(Duration.ofSeconds(55));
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
        assertThat(localVoters.get(C).revoke(A, 2, 1).toCompletableFuture().join())
                .isLessThanOrEqualTo(TERMS.duration());
    }

    @Test
    void voteIsNeededWhileAnotherVoterStopsToo() {
        LeaseKeeper keeper = held(1);
        askAs(C, Duration.ZERO);

        assertThat(keeper.isVoteNeeded(Set.of())).isFalse();
        assertThat(keeper.isVoteNeeded(Set.of(B))).isTrue();
    }

    @Test
    void voteIsNeededWhereTheOthersThatAnswerAreNoMajority() {
        LeaseKeeper keeper = held(1);
        assertThat(keeper.isVoteNeeded(Set.of())).isFalse();

        silent.add(B);
        loop.pass(TERMS.renewEvery().multipliedBy(5));
        askAs(C, Duration.ZERO);
        assertThat(keeper.isVoteNeeded(Set.of())).isTrue();
        announce(voters.without(B));
        loop.pass(TERMS.renewEvery().multipliedBy(5));
        askAs(C, Duration.ZERO);
        assertThat(keeper.isVoteNeeded(Set.of()))
                .as("of two voters both have to answer")
                .isTrue();
    }

    @Test
    void voteIsStillNeededWhileTheOthersStallForAMoment() {
        LeaseKeeper keeper = held(1);
        askAs(C, Duration.ZERO);
        silent.addAll(List.of(B, C));

        loop.pass(TERMS.renewEvery().multipliedBy(8));
        assertThat(keeper.isVoteNeeded(Set.of())).isTrue();
        loop.pass(TERMS.renewEvery());
        assertThat(keeper.isVoteNeeded(Set.of())).isFalse();
    }

    /** All agents are stopped at once: each goes as soon as the others have what they need from it. */
    @Test
    void voteIsNotNeededByANodeThatWasPromisedEnoughToBeWithoutIt() {
        LeaseKeeper keeper = held(1);
        silent.add(B);
        loop.pass(TERMS.renewEvery().multipliedBy(5));
        askAs(C, Duration.ZERO);
        assertThat(keeper.isVoteNeeded(Set.of())).isTrue();

        askAs(C, PlannedAbsence.ABSENCE);

        assertThat(keeper.isVoteNeeded(Set.of())).isFalse();
    }

    private void askAs(NodeId node, Duration wanted) {
        localVoters.get(A).renew(node, 1, voters.version(), wanted);
        loop.pass(TERMS.renewEvery());
    }

    @Test
    void nextIncarnationKnowsWhatTheLastOneHasLeft() {
        LeaseKeeper keeper = held(1);
        NodeLease first = new NodeLease(keeper, 1, disk);
        ProtectedGuests guests = ProtectedGuests.named(new VmId("vm1"));
        assertThat(first.isHoldMarkSet()).isFalse();
        first.setHoldMark(true);
        first.keep(guests);
        assertThat(localVoters.get(B).revoke(A, 1, 1)).isCompleted();
        loop.pass(TERMS.renewEvery());
        assertThat(first.isRevoked()).isTrue();

        keeper.joined(2);

        NodeLease second = new NodeLease(keeper, 2, disk);
        assertThat(second.isRevoked()).isFalse();
        assertThat(second.isHoldMarkSet()).isTrue();
        assertThat(second.guests()).isEqualTo(guests);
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
        assertThat(keeper.votersVersion())
                .as("the inherited lease may be from any voters")
                .isZero();

        keeper.joined(5);
        loop.pass(TERMS.renewEvery());
        assertThat(requests.getLast().isEarlierOver()).isTrue();
        assertThat(keeper.votersVersion()).isEqualTo(keeper.voters().version());
    }

    @Test
    void anIncarnationWithoutALeaseOfItsOwnKeepsCountingOnTheEarlierOne() {
        LeaseKeeper keeper = held(1);
        silent.addAll(List.of(B, C));
        requests.clear();

        keeper.joined(2);
        loop.pass(TERMS.renewEvery());

        assertThat(requests).isNotEmpty().noneMatch(VoterCalls.Request::isEarlierOver);
        assertThat(keeper.inherited(2)).isPresent();
    }
}
