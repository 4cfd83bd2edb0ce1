package io.drover.hypervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.GuestControl;
import io.drover.model.GuestState;
import io.drover.model.GuestStatus;
import io.drover.model.MoveProgress;
import io.drover.model.NodeId;
import io.drover.model.Severity;
import io.drover.model.StoragePlan;
import io.drover.model.VmId;
import io.drover.model.VmSpec;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/** What every hypervisor adapter promises. Its guests count, and have 64 MiB that a migration has to send. */
public abstract class HypervisorContract {
    protected static final NodeId A = new NodeId("a");
    protected static final NodeId B = new NodeId("b");
    protected static final VmId VM = new VmId("vm1");

    /** Bytes a second at which sending a guest takes about four seconds. */
    private static final long SLOW = 16L << 20;

    private static final Duration SOON = Duration.ofSeconds(20);

    private final Map<NodeId, Hypervisor> hosts = new HashMap<>();

    /** A new adapter for a node, as a new agent has it. */
    protected abstract Hypervisor open(NodeId node);

    /** A guest with a disk of its own that all nodes see. */
    protected abstract VmSpec vm(VmId name);

    /** Ticks that the guest had done when it last ran on this node; 0 if it never did. */
    protected abstract long counter(NodeId node, VmId vm);

    /** Ends a guest as the death of its process does. */
    protected abstract void kill(NodeId node, VmId vm);

    /** Has a guest's hypervisor not answer; ends the test if this one's always does. */
    protected void hang(NodeId node, VmId vm) {
        Assumptions.abort("a hypervisor of this kind never hangs");
    }

    /** Has it answer again. */
    protected void goOn(NodeId node, VmId vm) {
        Assumptions.abort("a hypervisor of this kind never hangs");
    }

    /** Who lets a guest run at the target. */
    protected LiveMigration.HandOver handOver() {
        return LiveMigration.HandOver.EXPLICIT;
    }

    /** Whether a guest that is off on one host can be started on another without more. */
    protected boolean isStartedAnywhere() {
        return true;
    }

    /** Whether a bandwidth that is asked for is kept. */
    protected boolean isBandwidthKept() {
        return true;
    }

    private void onlyWith(LiveMigration.HandOver kind) {
        Assumptions.assumeTrue(handOver() == kind, () -> "says nothing of a hand-over that is " + handOver());
    }

    /** Lets time pass until something is so. */
    protected void awaitThat(String what, BooleanSupplier condition) {
        await(what).atMost(SOON).pollInterval(Duration.ofMillis(10)).until(condition::getAsBoolean);
    }

    private void awaitState(NodeId node, GuestState state) {
        awaitThat("that it is " + state, () -> state(node).equals(Optional.of(state)));
    }

    /** How a sending ended. */
    protected final SendRecord.Outcome outcome(SendRecord told) throws Exception {
        awaitThat("an outcome", () -> told.outcomesTold() > 0);
        return told.await();
    }

    protected final Hypervisor host(NodeId node) {
        return hosts.computeIfAbsent(node, this::open);
    }

    /** The agent of a node dies and comes back. */
    protected final Hypervisor restartAgent(NodeId node) {
        hosts.remove(node).close();
        return host(node);
    }

    protected static SendOptions at(long bandwidth) {
        return new SendOptions(bandwidth, Duration.ofMillis(30), Duration.ofSeconds(50));
    }

    @AfterEach
    void endGuests() {
        for (Hypervisor host : hosts.values()) {
            for (GuestStatus guest : host.guests()) {
                host.stop(guest.vm(), Duration.ZERO);
            }
            host.close();
        }
        guestsHaveEnded();
    }

    /** Called when all guests of a test have been ended: what surrounds them may go too. */
    protected void guestsHaveEnded() {}

    @Test
    void startedGuestRunsAndASecondStartChangesNothing() {
        assertThat(host(A).guests()).isEmpty();
        host(A).start(vm(VM));
        assertThat(state(A)).contains(GuestState.RUNNING);
        awaitCounting(A);
        long before = counter(A, VM);
        host(A).start(vm(VM));
        awaitCounting(A);
        assertThat(counter(A, VM)).as("it was not started anew").isGreaterThan(before);
        assertThat(host(A).guests()).hasSize(1);
        assertThat(host(A).guests().get(0).memory()).isEqualTo(vm(VM).memory());
    }

    @Test
    void hostTellsWhatItIsAndHowMuchIsFree() {
        HostFacts facts = host(A).facts();
        assertThat(facts.memory()).isPositive();
        assertThat(facts.cpus()).isPositive();
        assertThat(facts.cpuFeatures()).isNotEmpty();
        assertThat(facts.machine()).isNotEmpty();
        assertThat(facts.version()).isNotEmpty();
        assertThat(host(B).facts()).isEqualTo(facts);
        assertThat(host(A).load().memoryFree()).isEqualTo(facts.memory());
        host(A).start(vm(VM));
        assertThat(host(A).load().memoryFree()).isEqualTo(facts.memory() - vm(VM).memory());
        assertThat(host(A).load().cpuLoad()).isBetween(0.0, 1.0);
    }

    @Test
    void pauseHoldsTheGuestAndResumeLetsItGoOn() {
        started();
        host(A).control(VM, GuestControl.PAUSE);
        host(A).control(VM, GuestControl.PAUSE);
        assertThat(state(A)).contains(GuestState.PAUSED);
        long held = counter(A, VM);
        assertThat(host(A).load().memoryFree()).isLessThan(host(A).facts().memory());
        assertThat(counter(A, VM)).isEqualTo(held);
        assertRefused(Kind.REFUSED, () -> host(A).forget(VM));
        host(A).control(VM, GuestControl.RESUME);
        host(A).control(VM, GuestControl.RESUME);
        assertThat(state(A)).contains(GuestState.RUNNING);
        awaitCounting(A);
        assertThat(counter(A, VM)).isGreaterThan(held);
    }

    @Test
    void savedGuestHasNoMemoryAndGoesOnWhereItWasAfterRestore() {
        started();
        long before = counter(A, VM);
        host(A).control(VM, GuestControl.SAVE);
        assertThat(state(A)).contains(GuestState.SAVED);
        assertThat(host(A).guests().get(0).memory()).isZero();
        long saved = counter(A, VM);
        assertThat(saved).isGreaterThanOrEqualTo(before);
        assertRefused(Kind.REFUSED, () -> host(A).start(vm(VM)));
        restartAgent(A);
        assertThat(state(A)).contains(GuestState.SAVED);
        host(A).control(VM, GuestControl.RESTORE);
        assertThat(state(A)).contains(GuestState.RUNNING);
        awaitCounting(A);
        assertThat(counter(A, VM)).isGreaterThan(saved);
        host(A).stop(VM, Duration.ZERO);
        assertThat(state(A)).as("its saved memory is used up").contains(GuestState.OFF);
    }

    @Test
    void stopTurnsOffOnceAndForgetLeavesNothing() {
        started();
        assertRefused(Kind.REFUSED, () -> host(A).forget(VM));
        host(A).stop(VM, Duration.ofMillis(100));
        assertThat(state(A)).contains(GuestState.OFF);
        host(A).stop(VM, Duration.ZERO);
        assertThat(host(A).load().memoryFree()).isEqualTo(host(A).facts().memory());
        host(A).forget(VM);
        host(A).forget(VM);
        assertThat(host(A).guests()).isEmpty();
        host(A).stop(VM, Duration.ZERO);
    }

    @Test
    void guestThatIsNotToBeStoppedAfterAllRunsOn() {
        started();
        host(A).stop(VM, Duration.ofMinutes(1), () -> false);
        assertThat(state(A)).contains(GuestState.RUNNING);
        awaitCounting(A);
    }

    @Test
    void commandsForAGuestThatIsNotThereAreRefused() {
        assertRefused(Kind.NO_SUCH_GUEST, () -> host(A).control(VM, GuestControl.PAUSE));
        assertRefused(Kind.NO_SUCH_GUEST, () -> host(A).control(VM, GuestControl.RESUME));
    }

    @Test
    void diskThatIsOpenElsewhereRefusesTheStart() {
        started();
        assertRefused(Kind.STORAGE_LOCKED, () -> host(B).start(vm(VM)));
        assertThat(state(B).filter(GuestState::isExecuting)).isEmpty();
        host(A).control(VM, GuestControl.PAUSE);
        assertRefused(Kind.STORAGE_LOCKED, () -> host(B).start(vm(VM)));
        host(A).stop(VM, Duration.ZERO);
        if (isStartedAnywhere()) {
            host(B).start(vm(VM));
            assertThat(state(B)).contains(GuestState.RUNNING);
        }
    }

    @Test
    void guestThatIsTooLargeIsRefused() {
        long memory = host(A).facts().memory();
        VmSpec large = VmSpec.of(new VmId("large"), memory + (1L << 20));
        assertRefused(Kind.OUT_OF_MEMORY, () -> host(A).start(large));
        assertRefused(Kind.OUT_OF_MEMORY, () -> host(A).migration().receive(large));
    }

    @Test
    void migratedGuestRunsAtTheTargetOnlyAfterTheWord() throws Exception {
        onlyWith(LiveMigration.HandOver.EXPLICIT);
        started();
        assertThat(host(A).migration().handOver()).isEqualTo(handOver());
        LiveMigration.Incoming incoming = host(B).migration().receive(vm(VM));
        assertThat(state(B)).contains(GuestState.INCOMING);
        SendRecord told = new SendRecord();
        host(A).migration().send(VM, incoming.endpoint(), at(64L << 20), told);
        assertThat(outcome(told).kind()).isEqualTo("departed");
        assertThat(outcome(told).time()).isPositive();
        assertThat(outcome(told).bytes()).isPositive();
        assertThat(told.wasPaused()).isTrue();
        assertThat(told.steps()).isNotEmpty();
        assertThat(told.steps()).extracting(MoveProgress::percent).isSorted();
        awaitState(B, GuestState.ARRIVED);
        assertThat(state(A)).contains(GuestState.DEPARTED);
        long departed = counter(A, VM);
        assertThat(counter(B, VM)).isIn(0L, departed);

        incoming.resume();
        assertThat(state(B)).contains(GuestState.RUNNING);
        assertRefused(Kind.STORAGE_LOCKED, () -> host(A).control(VM, GuestControl.RESUME));
        awaitCounting(B);
        assertThat(counter(B, VM)).isGreaterThan(departed);
        assertThat(counter(A, VM)).isEqualTo(departed);
        host(A).forget(VM);
        assertThat(host(A).guests()).isEmpty();
        assertThat(told.outcomesTold()).isEqualTo(1);
    }

    @Test
    void migratedGuestRunsAtTheTargetAsSoonAsItHasDeparted() throws Exception {
        onlyWith(LiveMigration.HandOver.ATOMIC);
        started();
        assertThat(host(A).migration().handOver()).isEqualTo(handOver());
        LiveMigration.Incoming incoming = host(B).migration().receive(vm(VM));
        assertThat(state(B)).contains(GuestState.INCOMING);
        SendRecord told = new SendRecord();
        host(A).migration().send(VM, incoming.endpoint(), at(0), told);
        assertThat(outcome(told).kind()).isEqualTo("departed");
        assertThat(told.steps()).extracting(MoveProgress::percent).isSorted();
        assertThat(told.outcomesTold()).isEqualTo(1);
        assertThat(host(A).guests()).isEmpty();
        assertThat(state(B)).contains(GuestState.RUNNING);
        awaitCounting(B);
        assertRefused(Kind.REFUSED, incoming::discard);
        restartAgent(A);
        restartAgent(B);
        assertThat(host(A).guests()).isEmpty();
        assertThat(state(B)).contains(GuestState.RUNNING);
    }

    @Test
    void migratedGuestCanComeBack() throws Exception {
        started();
        long before = counter(A, VM);
        move(A, B);
        host(B).control(VM, GuestControl.PAUSE);
        assertThat(state(B)).as("not taken for one that has just arrived").contains(GuestState.PAUSED);
        host(B).control(VM, GuestControl.RESUME);
        move(B, A);
        awaitCounting(A);
        assertThat(counter(A, VM)).isGreaterThan(before);
    }

    @Test
    void cancelLeavesTheGuestRunningAtTheSource() throws Exception {
        started();
        LiveMigration.Incoming incoming = host(B).migration().receive(vm(VM));
        SendRecord told = new SendRecord();
        LiveMigration.Outgoing outgoing = host(A).migration().send(VM, incoming.endpoint(), at(SLOW), told);
        awaitThat("progress", () -> told.steps().size() >= 2);
        assertThat(told.steps().get(0).percent()).isLessThan(50);
        assertThat(host(A).guests().get(0).isSending()).isTrue();
        outgoing.cancel();
        assertThat(outcome(told).kind()).isEqualTo("cancelled");
        assertStillRunning(A);
        incoming.discard();
        assertThat(host(B).guests()).isEmpty();
        assertThat(told.outcomesTold()).isEqualTo(1);
    }

    @Test
    void sendingThatTakesTooLongIsCancelled() throws Exception {
        started();
        LiveMigration.Incoming incoming = host(B).migration().receive(vm(VM));
        SendRecord told = new SendRecord();
        SendOptions hurried = new SendOptions(SLOW, Duration.ofMillis(30), Duration.ofMillis(300));
        host(A).migration().send(VM, incoming.endpoint(), hurried, told);
        assertThat(outcome(told).kind()).isEqualTo("stayed");
        assertThat(outcome(told).reason()).contains("not converged");
        assertStillRunning(A);
    }

    @Test
    void targetThatDiesLeavesTheGuestRunningAtTheSource() throws Exception {
        onlyWith(LiveMigration.HandOver.EXPLICIT);
        started();
        LiveMigration.Incoming incoming = host(B).migration().receive(vm(VM));
        SendRecord told = new SendRecord();
        host(A).migration().send(VM, incoming.endpoint(), at(SLOW), told);
        awaitThat("progress", () -> !told.steps().isEmpty());
        kill(B, VM);
        assertThat(outcome(told).kind()).isEqualTo("stayed");
        assertStillRunning(A);
        assertRefusedAtAll(incoming::resume);
        assertThat(state(B).filter(state -> state != GuestState.OFF)).isEmpty();
    }

    @Test
    void departedGuestGoesOnAtTheSourceAfterTheTargetIsDiscarded() throws Exception {
        onlyWith(LiveMigration.HandOver.EXPLICIT);
        started();
        LiveMigration.Incoming incoming = host(B).migration().receive(vm(VM));
        SendRecord told = new SendRecord();
        host(A).migration().send(VM, incoming.endpoint(), at(0), told);
        assertThat(outcome(told).kind()).isEqualTo("departed");
        long departed = counter(A, VM);
        incoming.discard();
        assertThat(host(B).guests()).isEmpty();
        host(A).control(VM, GuestControl.RESUME);
        assertThat(state(A)).contains(GuestState.RUNNING);
        awaitCounting(A);
        assertThat(counter(A, VM)).isGreaterThan(departed);
        move(A, B);
    }

    @Test
    void nobodyListeningLeavesTheGuestAtTheSource() throws Exception {
        onlyWith(LiveMigration.HandOver.EXPLICIT);
        started();
        LiveMigration.Incoming incoming = host(B).migration().receive(vm(VM));
        incoming.discard();
        SendRecord told = new SendRecord();
        host(A).migration().send(VM, incoming.endpoint(), at(0), told);
        assertThat(outcome(told).kind()).isEqualTo("stayed");
        assertThat(outcome(told).reason()).isNotEmpty();
        assertStillRunning(A);
    }

    @Test
    void moveThatIsOnlyThoughtOfHasNoObjectionAndLeavesNothing() {
        started();
        Reception reception = host(B).migration().examine(vm(VM), StoragePlan.NONE);
        assertThat(reception.objections()).isEmpty();
        assertThat(reception.endpoint()).isNotEmpty();
        assertThat(host(A).migration().check(vm(VM), Optional.of(reception), StoragePlan.NONE, Counterpart.NONE, SOON))
                .isEmpty();
        assertThat(host(B).guests()).isEmpty();
        assertThat(host(B).load().memoryFree()).isEqualTo(host(B).facts().memory());
        assertThat(host(A).guests().get(0).isSending()).isFalse();
        assertStillRunning(A);
    }

    @Test
    void objectionsSayWhatKeepsAGuestFromComingAndFromGoing() {
        VmSpec large = VmSpec.of(new VmId("large"), host(B).facts().memory() + (1L << 20));
        assertThat(problems(host(B).migration().examine(large, StoragePlan.NONE).objections()))
                .containsExactly("NO_RESOURCES");
        Reception reception = host(B).migration().examine(vm(VM), StoragePlan.NONE);
        assertThat(problems(host(A).migration()
                        .check(vm(VM), Optional.of(reception), StoragePlan.NONE, Counterpart.NONE, SOON)))
                .containsExactly("NOT_FOUND");
        started();
        assertThat(problems(
                        host(A).migration().examine(vm(VM), StoragePlan.NONE).objections()))
                .containsExactly("ALREADY_THERE");
    }

    private static List<String> problems(List<Objection> objections) {
        assertThat(objections).allSatisfy(each -> {
            assertThat(each.severity()).isEqualTo(Severity.ERROR);
            assertThat(each.text()).isNotBlank();
            assertThat(each.remedy()).isNotBlank();
        });
        return objections.stream().map(Objection::problem).toList();
    }

    @Test
    void endpointThatIsNoneIsRefused() {
        started();
        for (String endpoint : List.of("", "exec:touch /tmp/x", "unix:/tmp/x", "127.0.0.1:1;x", "somewhere")) {
            assertRefused(Kind.REFUSED, () -> host(A).migration().send(VM, endpoint, at(0), new SendRecord()));
        }
        assertStillRunning(A);
    }

    @Test
    void copyThatIsHereAlreadyIsNotReceivedAgain() {
        started();
        assertRefused(Kind.REFUSED, () -> host(A).migration().receive(vm(VM)));
        host(B).migration().receive(vm(VM));
        assertRefused(Kind.REFUSED, () -> host(B).migration().receive(vm(VM)));
    }

    @Test
    void everyStateIsToldRightByANewAgent() throws Exception {
        onlyWith(LiveMigration.HandOver.EXPLICIT);
        started();
        restartAgent(A);
        assertThat(state(A)).contains(GuestState.RUNNING);
        host(A).control(VM, GuestControl.PAUSE);
        restartAgent(A);
        assertThat(state(A)).contains(GuestState.PAUSED);
        host(A).control(VM, GuestControl.RESUME);

        LiveMigration.Incoming incoming = host(B).migration().receive(vm(VM));
        restartAgent(B);
        assertThat(state(B)).contains(GuestState.INCOMING);
        SendRecord told = new SendRecord();
        host(A).migration().send(VM, incoming.endpoint(), at(0), told);
        assertThat(outcome(told).kind()).isEqualTo("departed");
        awaitState(B, GuestState.ARRIVED);
        restartAgent(A);
        restartAgent(B);
        assertThat(state(A)).contains(GuestState.DEPARTED);
        assertThat(state(B)).contains(GuestState.ARRIVED);

        host(B).control(VM, GuestControl.RESUME);
        host(B).control(VM, GuestControl.PAUSE);
        restartAgent(B);
        assertThat(state(B)).contains(GuestState.PAUSED);
        host(B).control(VM, GuestControl.RESUME);
        restartAgent(A);
        host(A).forget(VM);
        host(B).stop(VM, Duration.ZERO);
        restartAgent(B);
        assertThat(state(B)).contains(GuestState.OFF);
    }

    @Test
    void sendingOfAnEarlierAgentCanBeAbandoned() throws Exception {
        started();
        LiveMigration.Incoming incoming = host(B).migration().receive(vm(VM));
        SendRecord told = new SendRecord();
        host(A).migration().send(VM, incoming.endpoint(), at(SLOW), told);
        awaitThat("progress", () -> !told.steps().isEmpty());
        restartAgent(A);
        assertThat(state(A)).contains(GuestState.RUNNING);
        host(A).migration().abandonSending(VM);
        assertThat(host(A).guests().get(0).isSending()).isFalse();
        assertStillRunning(A);
        host(A).migration().abandonSending(VM);
        host(A).migration().abandonSending(new VmId("nobody"));
    }

    @Test
    void guestThatIsBeingSentIsNotSentAgainNorSaved() throws Exception {
        started();
        LiveMigration.Incoming incoming = host(B).migration().receive(vm(VM));
        SendRecord told = new SendRecord();
        LiveMigration.Outgoing outgoing = host(A).migration().send(VM, incoming.endpoint(), at(SLOW), told);
        awaitThat("progress", () -> !told.steps().isEmpty());
        assertRefused(
                Kind.REFUSED, () -> host(A).migration().send(VM, incoming.endpoint(), at(SLOW), new SendRecord()));
        assertRefused(Kind.REFUSED, () -> host(A).control(VM, GuestControl.SAVE));
        assertRefused(Kind.REFUSED, () -> host(A).forget(VM));
        assertStillRunning(A);
        assertThat(told.outcomesTold()).isZero();
        outgoing.cancel();
        assertThat(outcome(told).kind()).isEqualTo("cancelled");
    }

    @Test
    void pausedGuestArrivesAndRunsAfterTheWord() throws Exception {
        started();
        host(A).control(VM, GuestControl.PAUSE);
        long held = counter(A, VM);
        move(A, B);
        awaitCounting(B);
        assertThat(counter(A, VM)).isIn(0L, held);
    }

    @Test
    void guestThatIsPausedWhileItIsSentDoesNotGoOnHereAndArrives() throws Exception {
        onlyWith(LiveMigration.HandOver.EXPLICIT);
        started();
        LiveMigration.Incoming incoming = host(B).migration().receive(vm(VM));
        SendRecord told = new SendRecord();
        host(A).migration().send(VM, incoming.endpoint(), at(SLOW), told);
        awaitThat("progress", () -> !told.steps().isEmpty());
        host(A).control(VM, GuestControl.PAUSE);
        assertThat(state(A)).contains(GuestState.PAUSED);
        long held = counter(A, VM);
        assertRefused(Kind.REFUSED, () -> host(A).control(VM, GuestControl.RESUME));
        assertThat(outcome(told).kind()).isEqualTo("departed");
        assertThat(state(A)).contains(GuestState.DEPARTED);
        assertThat(counter(A, VM)).isEqualTo(held);
        awaitState(B, GuestState.ARRIVED);
        incoming.resume();
        awaitCounting(B);
    }

    @Test
    void guestThatIsPausedWhileItIsSentStaysPausedWhenItIsNotSentAfterAll() throws Exception {
        started();
        LiveMigration.Incoming incoming = host(B).migration().receive(vm(VM));
        SendRecord told = new SendRecord();
        LiveMigration.Outgoing outgoing = host(A).migration().send(VM, incoming.endpoint(), at(SLOW), told);
        awaitThat("progress", () -> !told.steps().isEmpty());
        host(A).control(VM, GuestControl.PAUSE);
        long held = counter(A, VM);
        outgoing.cancel();
        assertThat(outcome(told).kind()).isEqualTo("cancelled");
        assertThat(state(A)).contains(GuestState.PAUSED);
        assertThat(counter(A, VM)).isEqualTo(held);
        host(A).control(VM, GuestControl.RESUME);
        assertStillRunning(A);
    }

    @Test
    void guestThatEndsWhileItIsSentIsNowhereAndNobodyIsToldThatItStayed() throws Exception {
        for (boolean isTurnedOff : new boolean[] {true, false}) {
            started();
            LiveMigration.Incoming incoming = host(B).migration().receive(vm(VM));
            SendRecord told = new SendRecord();
            host(A).migration().send(VM, incoming.endpoint(), at(SLOW), told);
            awaitThat("progress", () -> !told.steps().isEmpty());
            if (isTurnedOff) {
                host(A).stop(VM, Duration.ZERO);
            } else {
                kill(A, VM);
            }
            // By itself, Hyper-V may still move what has ended; whoever hears of it looks at the target.
            List<String> right =
                    handOver() == LiveMigration.HandOver.ATOMIC ? List.of("unclear", "departed") : List.of("unclear");
            assertThat(outcome(told).kind()).isIn(right);
            assertThat(state(A).filter(state -> state != GuestState.OFF)).isEmpty();
            assertThat(state(B).filter(GuestState::isExecuting)).isEmpty();
            incoming.discard();
            assertThat(told.outcomesTold()).isEqualTo(1);
            if (!isStartedAnywhere()) {
                return;
            }
        }
    }

    @Test
    void wordToRunMayComeBeforeTheStateIsComplete() throws Exception {
        started();
        LiveMigration.Incoming incoming = host(B).migration().receive(vm(VM));
        SendRecord told = new SendRecord();
        host(A).migration().send(VM, incoming.endpoint(), at(2 * SLOW), told);
        incoming.resume();
        assertThat(outcome(told).kind()).isEqualTo("departed");
        assertThat(state(B)).contains(GuestState.RUNNING);
        awaitCounting(B);
    }

    @Test
    void callThatHangsIsGivenUpWhileItHangsAndTheGuestCanBeHadAgain() {
        started();
        hang(A, VM);
        HypervisorException failure =
                catchThrowableOfType(HypervisorException.class, () -> host(A).control(VM, GuestControl.PAUSE));
        assertThat(failure).as("it must not be taken for done").isNotNull();
        assertThat(failure.kind()).isIn(Kind.UNREACHABLE, Kind.TIMEOUT);
        goOn(A, VM);
        awaitThat("that it is there", () -> state(A).isPresent());
        host(A).control(VM, GuestControl.RESUME);
        assertStillRunning(A);
    }

    @Test
    void callThatHangsDoesNothingToAGuestThatIsStartedAnew() {
        started();
        hang(A, VM);
        var unusedFailure =
                catchThrowableOfType(HypervisorException.class, () -> host(A).control(VM, GuestControl.PAUSE));
        goOn(A, VM);
        host(A).stop(VM, Duration.ZERO);
        started();
        assertStillRunning(A);
    }

    @Test
    void bandwidthLimitIsKept() throws Exception {
        Assumptions.assumeTrue(isBandwidthKept(), "nobody can say how fast this hypervisor sends");
        started();
        long fast = timeOfMove(A, B, 4 * SLOW);
        long slow = timeOfMove(B, A, SLOW);
        assertThat((double) slow / fast).isBetween(2.5, 6.0);
    }

    private void started() {
        host(A).start(vm(VM));
        awaitCounting(A);
    }

    private void move(NodeId source, NodeId target) throws Exception {
        timeOfMove(source, target, 0);
    }

    private long timeOfMove(NodeId source, NodeId target, long bandwidth) throws Exception {
        LiveMigration.Incoming incoming = host(target).migration().receive(vm(VM));
        SendRecord told = new SendRecord();
        host(source).migration().send(VM, incoming.endpoint(), at(bandwidth), told);
        assertThat(outcome(told).kind()).isEqualTo("departed");
        incoming.resume();
        assertThat(state(target)).contains(GuestState.RUNNING);
        host(source).forget(VM);
        return outcome(told).time().toMillis();
    }

    protected final Optional<GuestState> state(NodeId node) {
        return host(node).guests().stream()
                .filter(guest -> guest.vm().equals(VM))
                .map(GuestStatus::state)
                .findFirst();
    }

    private void assertStillRunning(NodeId node) {
        assertThat(state(node)).contains(GuestState.RUNNING);
        awaitCounting(node);
    }

    protected final void awaitCounting(NodeId node) {
        long from = counter(node, VM);
        awaitThat("that it counts", () -> counter(node, VM) > from + 2);
    }

    private static void assertRefused(Kind kind, ThrowingRunnable act) {
        HypervisorException refusal = catchThrowableOfType(HypervisorException.class, act::run);
        assertThat(refusal).isNotNull();
        assertThat(refusal.kind()).as(refusal.getMessage()).isEqualTo(kind);
        assertThat(refusal.getMessage()).isNotEmpty();
        assertThat(refusal.remedy()).isNotEmpty();
    }

    private static void assertRefusedAtAll(ThrowingRunnable act) {
        assertThat(catchThrowableOfType(HypervisorException.class, act::run)).isNotNull();
    }
}
