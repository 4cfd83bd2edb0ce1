package io.drover.api.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.config.NotificationConfig.Target;
import io.drover.config.NotificationConfig.Webhook;
import io.drover.coordination.NoticeBoard;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.Reason;
import io.drover.model.problem.Cause;
import io.drover.model.problem.CoordinatorFaults;
import io.drover.model.problem.FailedHost;
import io.drover.model.problem.FailoverOutcome;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.LegacyMessages;
import io.drover.model.problem.NodeFaults;
import io.drover.model.problem.UpdateFaults;
import io.drover.model.problem.VmFaults;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.UpdateHistory;
import io.drover.model.vm.VmState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three agents with one target, second by second. */
class NotifierTest {
    private static final String DOWN = "node hv9 is down: it failed, and runs no VMs";
    private static final String DISARMED = "the cluster is disarmed: all is off";

    private final Map<String, Notifier> agents = new TreeMap<>();
    private final SortedSet<String> enrolled = new TreeSet<>();
    private final Set<String> withoutBoard = new HashSet<>();
    private final List<String> received = new ArrayList<>();
    private final List<Long> attempts = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private final List<Notification> messages = new ArrayList<>();
    private List<Fault> problems = List.of();
    private UnaryOperator<String> olderAgent = UnaryOperator.identity();
    private String board = "";
    private Instant now = Instant.EPOCH;
    private boolean isTargetUp = true;
    private String firewalled = "";
    private boolean isCriticalOnly;
    private boolean isRecipientRefused;
    private String configured = "typo";

    @TempDir
    private Path folder;

    @BeforeEach
    void startAll() {
        List.of("hv1", "hv2", "hv3").forEach(this::start);
        pass(2);
    }

    @Test
    void faultIsToldOnceAndSoIsItsEnd() {
        last(60, "node hv9 is isolated: no report for 3 s", DISARMED);
        last(60, DOWN, DISARMED);
        last(60, DISARMED);

        assertThat(received).containsExactly("hv1 +node_down/hv9 +disarmed/", "hv1 -node_down/hv9");
    }

    @Test
    void theEndOfARollingUpdateRunIsToldOnceAndNotTakenBack() {
        last(600, "the maintenance run has ended at 03:00 with 3 done, 0 failed, 0 left");
        last(600);

        assertThat(received).containsExactly("hv1 +maintenance_ended/03:00");
    }

    @Test
    void briefFaultsAndBriefRecoveriesAreNotTold() {
        last(9, DOWN);
        last(9);
        assertThat(received).isEmpty();

        last(11, DOWN);
        last(9);
        last(60, DOWN);
        assertThat(received).containsExactly("hv1 +node_down/hv9");
    }

    @Test
    void targetThatKeepsRefusingIsATroubleUntilAMessageGetsThrough() {
        isTargetUp = false;
        last(35, DISARMED);
        assertThat(troubles()).isEmpty();
        last(300, DISARMED);
        assertThat(troubles()).containsExactly("hv1 busy");

        isTargetUp = true;
        last(300, DISARMED);
        assertThat(troubles()).isEmpty();
        assertThat(received).filteredOn(message -> message.contains("disarmed")).hasSize(1);
    }

    @Test
    void firstSenderFindsOutThatItsTroubleHasPassedAlthoughAnotherHasToldTheNews() {
        firewalled = "hv1";
        last(200, DISARMED);
        last(
                3600,
                List.of(
                        LegacyMessages.fault(DISARMED),
                        FaultKind.ALERTS_UNDELIVERED.about("chat", new NodeId("hv1"), "busy")));
        assertThat(troubles()).containsExactly("hv1 busy");
        assertThat(received).containsExactly("hv2 +disarmed/");

        firewalled = "";
        last(300, DISARMED);
        assertThat(troubles()).isEmpty();
        assertThat(received).containsExactly("hv2 +disarmed/", "hv1 -alerts_undelivered/chat");
    }

    @Test
    void refusedRecipientIsATroubleAndCostsTheOthersNeitherTimeNorRepeats() {
        isRecipientRefused = true;
        last(3600, DISARMED);
        last(12);
        assertThat(troubles()).containsExactly("hv1 refuses typo");
        assertThat(received).containsExactly("hv1 +disarmed/", "hv1 -disarmed/");

        isRecipientRefused = false;
        last(300);
        assertThat(troubles()).isEmpty();
        assertThat(received).hasSize(3).endsWith("typo has it");
    }

    @Test
    void refusedRecipientStaysATroubleWhoeverSendsNext() {
        isRecipientRefused = true;
        last(60, DISARMED);
        kill("hv1");
        last(2, DISARMED);
        assertThat(troubles()).containsExactly("hv2 refuses typo");

        List.of("hv1", "hv2", "hv3").forEach(this::start);
        last(2, DISARMED);
        assertThat(troubles()).containsExactly("hv1 refuses typo");

        isRecipientRefused = false;
        last(300, DISARMED);
        start("hv1");
        last(300, DISARMED);
        assertThat(troubles()).isEmpty();
        assertThat(received).containsExactly("hv1 +disarmed/", "typo has it");
    }

    @Test
    void refusedRecipientIsNoTroubleOnceTheTargetIsCorrected() {
        isRecipientRefused = true;
        last(60, DISARMED);

        configured = "admin";
        start("hv1");
        last(2, DISARMED);

        assertThat(troubles()).isEmpty();
        assertThat(board).doesNotContain("typo");
    }

    private List<String> troubles() {
        return agents.entrySet().stream()
                .flatMap(agent -> agent.getValue().trouble().map(why -> agent.getKey() + " " + why).stream())
                .toList();
    }

    @Test
    void nextSenderKnowsWhatWasTold() {
        last(30, DISARMED);
        kill("hv1");
        last(60, DISARMED, "node hv1 is down");
        start("hv1");
        last(60, DISARMED);

        assertThat(received).containsExactly("hv1 +disarmed/", "hv2 +node_down/hv1", "hv1 -node_down/hv1");
    }

    @Test
    void theNextSenderDeliversWhatADeadOneCouldNot() {
        isTargetUp = false;
        last(30, DOWN);
        kill("hv1");
        isTargetUp = true;
        pass(60);

        assertThat(received).containsExactly("hv2 +node_down/hv9");
    }

    @Test
    void nextAgentStandsInForOneThatCannotReachTheTarget() {
        firewalled = "hv1";
        last(120, DOWN);
        assertThat(received).isEmpty();

        last(600, DOWN);
        last(600);

        assertThat(received).containsExactly("hv2 +node_down/hv9", "hv2 -node_down/hv9");
    }

    @Test
    void attemptsSlowDownAndAFaultThatPassedMeanwhileIsStillTold() {
        isTargetUp = false;
        last(30, DOWN);
        last(1200);
        isTargetUp = true;
        pass(400);

        assertThat(IntStream.range(1, 11).mapToObj(i -> attempts.get(i) - attempts.get(i - 1)))
                .containsExactly(2L, 4L, 8L, 16L, 32L, 64L, 128L, 256L, 300L, 300L);
        assertThat(received).containsExactly("hv1 +node_down/hv9", "hv1 -node_down/hv9");
        assertThat(events)
                .filteredOn(event -> event.contains("is not notified: busy"))
                .hasSize(1);
    }

    @Test
    void lostQuorumIsToldByTheFirstSurvivorWhoeverRestarts() {
        last(30, DISARMED);
        withoutBoard.addAll(agents.keySet());
        kill("hv1");
        pass(60);
        start("hv2");
        start("hv1");
        pass(60);
        assertThat(received).containsExactly("hv1 +disarmed/", "hv2 +no_coordinator/");

        withoutBoard.clear();
        pass(60);
        assertThat(received).containsExactly("hv1 +disarmed/", "hv2 +no_coordinator/", "hv1 -no_coordinator/");
    }

    @Test
    void outageIsToldWhenAllHaveJustStartedButNotInANewCluster() {
        withoutBoard.addAll(List.of("hv0", "hv1", "hv2", "hv3"));
        withoutBoard.forEach(this::start);
        pass(600);

        assertThat(received).containsExactly("hv1 +no_coordinator/");
    }

    @Test
    void agentThatOnlyLacksTheBoardLeavesItToTheSender() {
        withoutBoard.add("hv3");
        pass(60);

        assertThat(received).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"there is no coordinator: this is what is stored", "and 7 more problems"})
    void nothingIsOverWhileTheListIsIncomplete(String problem) {
        last(30, DOWN);
        last(60, problem);

        assertThat(received).hasSize(2).noneMatch(message -> message.contains("-node_down"));
    }

    @Test
    void floodOfOneKindIsCutAndHidesNoOtherKind() {
        last(
                30,
                IntStream.range(0, 90)
                        .mapToObj(i -> "VM vm" + i + " is failed: no")
                        .toArray(String[]::new));
        last(
                30,
                Stream.concat(problems.stream().map(Fault::text), Stream.of(DOWN))
                        .toArray(String[]::new));

        assertThat(received).hasSize(2).endsWith("hv1 +node_down/hv9");
        assertThat(board).hasLineCount(FaultTracker.OF_A_KIND_MAX + 1);
    }

    @Test
    void criticalTargetHearsNoWarnings() {
        isCriticalOnly = true;
        startAll();
        last(30, DISARMED, DOWN);

        assertThat(received).containsExactly("hv1 +node_down/hv9");
    }

    @Test
    void aWarningThatTurnsCriticalIsToldAgainUnderItsTitle() {
        last(30, List.of(unhealthy(Cause.FAILING_PROBE)));
        last(600, List.of(unhealthy(Cause.HARDWARE_FAULT)));
        kill("hv1");
        last(30);

        assertThat(messages)
                .map(Notification::title)
                .containsExactly(
                        "[prod] WARNING: hv9 fails a health check",
                        "[prod] CRITICAL: hv9 has a hardware fault",
                        "[prod] OVER: hv9 has a hardware fault");
    }

    @Test
    void criticalTargetHearsOfAHardwareFault() {
        isCriticalOnly = true;
        startAll();
        last(30, List.of(unhealthy(Cause.HARDWARE_FAULT)));

        assertThat(received).containsExactly("hv1 +node_unhealthy/hv9");
    }

    @Test
    void aGoodUpdateIsOneMessageThatIsNoWarning() {
        RollingUpdate run = RollingUpdate.NONE.followedBy(List.of(new NodeId("hv9")));
        last(300, List.of(VmFaults.vmKept(new VmId("db"), run.current()).planned(true)));
        last(
                600,
                List.of(UpdateFaults.rollingUpdateEnded(
                        run.afterSuccess(), UpdateHistory.NONE, List.of(), Instant.EPOCH)));

        assertThat(messages)
                .map(Notification::title)
                .containsExactly(
                        "[prod] INFO: the rolling update has ended at 1970-01-01T00:00:00Z with 1 host updated");
    }

    @Test
    void aProblemThatBecomesPlannedIsNotOver() {
        last(30, List.of(unhealthy(Cause.FAILING_PROBE)));
        last(300, List.of(unhealthy(Cause.FAILING_PROBE).planned(true)));

        assertThat(received).containsExactly("hv1 +node_unhealthy/hv9");
    }

    @Test
    void aFailedUpdateIsOneMessageThatNamesTheCause() {
        NodeId host = new NodeId("hv9");
        String why = "VM db has failed on it: the hypervisor is not running";
        RollingUpdate run = RollingUpdate.NONE
                .followedBy(List.of(host, new NodeId("hv1")))
                .after(new RollingUpdate.Setback(RollingUpdate.Setback.Kind.FAILED, why));
        Fault failed = UpdateFaults.failed(host, why);
        Fault down = VmFaults.ofVm(FaultKind.VM_DOWN, new VmId("db"), VmState.FAILED, "")
                .affecting(List.of(host), List.of());
        last(3, List.of(failed, down));
        last(
                600,
                List.of(
                        UpdateFaults.rollingUpdateStopped(run, "too many hosts have failed"),
                        failed,
                        down,
                        UpdateFaults.rollingUpdateEnded(run, UpdateHistory.NONE, List.of(), Instant.EPOCH)));

        assertThat(messages).singleElement().satisfies(message -> {
            assertThat(message.title()).isEqualTo("[prod] CRITICAL: The update of hv9 has failed");
            assertThat(message.text()).contains(why, "drover rolling-update dismiss hv9");
        });
    }

    @Test
    void anElectionIsNotTold() {
        withoutBoard.addAll(agents.keySet());
        pass(15);
        withoutBoard.clear();
        last(15, List.of(CoordinatorFaults.noCoordinator()));
        last(60);

        assertThat(received).isEmpty();
    }

    @Test
    void aSlowFailoverIsToldAfterTwoMinutesAndAgainWhenItHasFinished() {
        last(119, List.of(failover(false)));
        assertThat(received).isEmpty();
        pass(200);
        last(300, List.of(failover(true)));
        last(300);

        assertThat(messages)
                .map(Notification::title)
                .containsExactly(
                        "[prod] CRITICAL: hv9 is down: 0 VMs restarted, 1 not started yet",
                        "[prod] CRITICAL: hv9 is down: 1 VM restarted");
        assertThat(board).isEmpty();
    }

    @Test
    void aFailedHostIsToldWithoutDelayIfNoFailoverCanFollow() {
        last(
                11,
                List.of(
                        LegacyMessages.fault(DISARMED),
                        LegacyMessages.fault(DOWN).affecting(List.of(), List.of(new VmId("db")))));

        assertThat(received).containsExactly("hv1 +node_down/hv9 +disarmed/");
    }

    private static Fault unhealthy(Cause cause) {
        return LegacyMessages.fault("node hv9 is up: a check fails").because(cause);
    }

    private static Fault failover(boolean isDone) {
        List<VmId> vms = List.of(new VmId("db"));
        Map<NodeId, List<VmId>> restarted = isDone ? Map.of(new NodeId("hv2"), vms) : Map.of();
        return NodeFaults.failover(
                new NodeId("hv9"),
                FailedHost.DOWN,
                Instant.EPOCH,
                new FailoverOutcome(new TreeMap<>(restarted), isDone ? List.of() : vms, List.of(), List.of()),
                FailoverOutcome.NONE);
    }

    private void last(int seconds, String... present) {
        last(seconds, Stream.of(present).map(LegacyMessages::fault).toList());
    }

    private void last(int seconds, List<Fault> present) {
        problems = present;
        pass(seconds);
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            now = now.plusSeconds(1);
            agents.values().forEach(Notifier::poll);
        }
    }

    private void kill(String node) {
        agents.remove(node);
        enrolled.removeIf(entry -> entry.startsWith(node));
    }

    private void start(String node) {
        Webhook route = new Webhook(Optional.empty(), Optional.empty(), Optional.empty(), true);
        Target target = new Target("chat", isCriticalOnly, Optional.empty(), Optional.empty(), route);
        FakeAgent agent = new FakeAgent(node);
        NotifiedFaults told = new NotifiedFaults(agent, folder.resolve(node));
        agents.put(node, new Notifier(target, Duration.ofSeconds(10), new Server(), told, agent));
    }

    private void deliver(Notification notification) throws IOException {
        String sender = notification.sender().value();
        if (sender.equals("hv1")) {
            attempts.add(now.getEpochSecond());
        }
        if (!isTargetUp || sender.equals(firewalled)) {
            throw new IOException("busy");
        }
        messages.add(notification);
        received.add(notification.sender()
                + Stream.concat(
                                notification.begun().stream().map(fault -> " +" + fault.key()),
                                notification.over().stream().map(fault -> " -" + fault.key()))
                        .collect(Collectors.joining()));
        if (isRecipientRefused) {
            throw new RecipientsRefused("refuses typo", List.of("typo"), new IOException());
        }
    }

    private void deliverToTypo(Notification unused) throws IOException {
        if (isRecipientRefused) {
            throw new IOException("refuses typo");
        }
        received.add("typo has it");
    }

    private final class Server implements NotificationSender {
        @Override
        public void deliver(Notification notification) throws IOException {
            NotifierTest.this.deliver(notification);
        }

        @Override
        public Optional<NotificationSender> only(List<String> recipients) {
            return recipients.contains(configured) ? Optional.of(NotifierTest.this::deliverToTypo) : Optional.empty();
        }
    }

    private final class FakeAgent implements NotifyingAgent, NoticeBoard {
        private final String node;

        FakeAgent(String node) {
            this.node = node;
        }

        @Override
        public List<String> enrol(String agent) throws IOException {
            if (withoutBoard.contains(node)) {
                throw new IOException("no quorum");
            }
            enrolled.add(agent);
            return List.copyOf(enrolled);
        }

        @Override
        public String update(UnaryOperator<String> change) {
            board = change.apply(olderAgent.apply(board));
            return board;
        }

        @Override
        public String cluster() {
            return "prod";
        }

        @Override
        public NodeId self() {
            return new NodeId(node);
        }

        @Override
        public String address() {
            return node + ":1";
        }

        @Override
        public Instant now() {
            return now;
        }

        @Override
        public Optional<List<Fault>> problems() {
            return Optional.of(problems);
        }

        @Override
        public List<Fault> problemsAlone(Fault why) {
            return List.of(why);
        }

        @Override
        public boolean answers(String address) {
            return agents.containsKey(address.replace(":1", ""));
        }

        @Override
        public void attempted(boolean isDelivered) {}

        @Override
        public void tell(Reason reason) {
            events.add(reason.text());
        }
    }
}
