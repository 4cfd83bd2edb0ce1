package io.drover.node.seat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.coordination.Election;
import io.drover.coordination.Epoch;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.engine.coordinator.NodeOrders;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.UsualReport;
import io.drover.model.UsualSettings;
import io.drover.model.VmId;
import io.drover.model.node.LiveNode;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.VoterSet;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestException;
import io.drover.model.report.GuestReport;
import io.drover.model.report.GuestWait;
import io.drover.model.settings.LeaseTerms;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Priority;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.node.Alone;
import io.drover.node.MemoryRecords;
import io.drover.node.SlowRecords;
import io.drover.node.TestDisk;
import io.drover.node.TestLog;
import io.drover.node.TestLoop;
import io.drover.node.lease.LocalVoter;
import io.drover.node.lease.VoterAccess;
import io.drover.node.port.NodeObserver;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In virtual time, with records that are stored when a test says so. */
class CoordinatorSeatTest {
    private static final NodeId SELF = new NodeId("a");
    private static final VmId VM = new VmId("vm1");
    private static final VmId OWN = new VmId("own");
    private static final RecordKey<VmRecord> KEY = RecordKey.of(VM);

    private final TestLoop loop = new TestLoop();
    private final TestLog log = new TestLog();
    private final MemoryRecords records = new MemoryRecords();
    private final SlowRecords store = new SlowRecords(records);
    private final List<ClusterView> views = new ArrayList<>();
    private final CoordinatorSeat seat = seat();
    private Duration clockAhead = Duration.ZERO;

    private CoordinatorSeat seat() {
        TestDisk disk = new TestDisk();
        LocalVoter localVoter = new LocalVoter(SELF, LeaseTerms.UNSTORED, disk.voter(), disk, loop::nanos);
        VoterAccess voters = new VoterAccess(SELF, localVoter, new Alone(), Map.of());
        return new CoordinatorSeat(
                loop,
                store,
                log,
                view -> {
                    views.add(view);
                    return List.of();
                },
                new FencingRunner(SELF, loop, voters, new Alone(), log),
                new NodeObserver() {},
                () -> clockAhead);
    }

    @BeforeEach
    void begin() {
        records.put(RecordKey.of(SELF), NodeRecord.unseen(SELF, true).joined());
        records.put(new RecordKey<>(RecordKind.LIVE, SELF.value()), new LiveNode(SELF, 1, "", "", "test"));
        records.put(RecordKey.CONFIG, UsualSettings.NEWEST);
        records.put(RecordKey.VOTERS, VoterSet.NONE);
        records.put(KEY, VmRecord.added(VmSpec.of(VM, 1L << 20), DesiredState.RUNNING));
    }

    private void elect() {
        seat.elected(new Epoch(1, SELF, loop.instant(), loop.instant()));
    }

    private VmRecord vm() {
        return records.find(KEY).orElseThrow().value();
    }

    private CompletableFuture<AcceptedRequest> ask(String setting, String value) {
        return seat.submit(new Request.SetVm(
                        new Request.Context("admin", "", false, ""), VM, new TreeMap<>(Map.of(setting, value))))
                .toCompletableFuture();
    }

    private static void assertNobodyDecides(CompletableFuture<AcceptedRequest> answer) {
        assertThat(answer).isCompletedExceptionally();
        assertThatThrownBy(answer::join)
                .cause()
                .isInstanceOfSatisfying(
                        RequestException.class,
                        refused -> assertThat(refused.problem().kind()).isEqualTo(ErrorKind.NO_COORDINATOR));
    }

    // ---- the records

    @ParameterizedTest
    @ValueSource(strings = {"nodes", "live", "vms", "operations", "config", "voters"})
    void nothingIsDecidedUntilAllRecordsAreRead(String unreadable) {
        records.setUnreadable(unreadable::equals);

        elect();
        loop.pass(Duration.ofSeconds(10));

        assertThat(seat.isSeated()).isFalse();
        assertThat(seat.view()).isEmpty();
        assertThat(views).isEmpty();
        assertNobodyDecides(ask("priority", "high"));

        records.setUnreadable(path -> false);
        loop.pass(Duration.ofSeconds(1));

        assertThat(seat.isSeated()).isTrue();
        assertThat(views).isNotEmpty().allSatisfy(view -> {
            assertThat(view.vms()).containsOnlyKeys(VM);
            assertThat(view.nodes()).containsOnlyKeys(SELF);
        });
    }

    @Test
    void whatOthersWriteIsDecidedUponAtOnce() {
        elect();
        int before = views.size();

        records.put(KEY, vm().assignedTo(SELF));

        assertThat(views).hasSizeGreaterThan(before);
        assertThat(views.getLast().vms().get(VM).phase()).isEqualTo(new Phase.Assigned(SELF));
    }

    @Test
    void aRecordThatCannotBeReadIsNamedAndKeepsNobodyFromDeciding() {
        records.put(RecordKey.of(OWN), VmRecord.added(VmSpec.of(OWN, 1L << 20), DesiredState.OFF));
        records.setUnmanaged("vms/own"::equals);
        elect();

        ClusterView view = seat.view().orElseThrow();
        assertThat(view.vms()).containsOnlyKeys(VM);
        assertThat(view.unreadable()).containsOnlyKeys("vms/own");
        CompletableFuture<AcceptedRequest> answer = add();
        assertThat(answer).isCompletedExceptionally();
        assertThatThrownBy(answer::join).hasMessageContaining("too old to read its record");
    }

    /** By other settings than the cluster's it would do what nobody asked for. */
    @ParameterizedTest
    @ValueSource(strings = {"config", "voters"})
    void aNodeThatCannotReadSettingsOrVotersResigns(String path) {
        List<String> calls = new ArrayList<>();
        Election election = new Election() {
            @Override
            public void overthrow(NodeId leader) {
                throw new AssertionError("nobody is silent");
            }

            @Override
            public void campaign(Listener listener) {
                calls.add("campaign");
                listener.elected(new Epoch(calls.size(), SELF, loop.instant(), loop.instant()));
            }

            @Override
            public void close() {
                calls.add("close");
                seat.resigned("withdrawn");
            }
        };
        seat.campaign(election);
        assertThat(seat.isSeated()).isTrue();

        records.setUnmanaged(path::equals);
        records.put(RecordKey.CONFIG, UsualSettings.NEWEST);
        records.put(RecordKey.VOTERS, VoterSet.NONE);

        assertThat(seat.view()).isEmpty();
        assertThat(calls).containsExactly("campaign", "close");
        assertThat(log.says("the record '" + path + "' cannot be read")).isTrue();

        records.setUnmanaged(any -> false);
        loop.pass(Duration.ofSeconds(31));
        assertThat(calls).containsExactly("campaign", "close", "campaign");
        assertThat(seat.isSeated()).isTrue();
    }

    @Test
    void aRecordThatBecomesUnreadableIsForgotten() {
        elect();
        records.setUnmanaged("vms/vm1"::equals);
        records.put(KEY, vm().assignedTo(SELF));

        assertThat(seat.view().orElseThrow().vms()).isEmpty();
        assertThat(seat.view().orElseThrow().unreadable()).containsOnlyKeys("vms/vm1");

        records.setUnmanaged(path -> false);
        records.put(KEY, vm());
        assertThat(seat.view().orElseThrow().vms()).containsOnlyKeys(VM);
        assertThat(seat.view().orElseThrow().unreadable()).isEmpty();
    }

    @Test
    void aRecreatedRecordReplacesTheOldOne() {
        records.put(KEY, vm().assignedTo(SELF));
        records.put(KEY, vm().claimedBy(SELF, 1));
        elect();

        records.removeUnseen(KEY);
        records.put(KEY, VmRecord.added(VmSpec.of(VM, 1L << 30), DesiredState.OFF));

        assertThat(seat.view().orElseThrow().vms().get(VM)).isEqualTo(vm());
    }

    // ---- requests

    @Test
    void requestIsAnsweredOnceItIsStored() {
        elect();

        CompletableFuture<AcceptedRequest> answer = ask("priority", "high");
        loop.pass(Duration.ofSeconds(5));
        assertThat(answer).isNotDone();
        assertThat(seat.isIdle()).isFalse();
        store.storeNext();

        assertThat(answer).isCompleted();
        assertThat(vm().spec().priority()).isEqualTo(Priority.HIGH);
        assertThat(seat.isIdle()).isTrue();
        assertThat(log.says("has new settings: priority=high")).isTrue();
    }

    @Test
    void requestUnderWhichARecordHasChangedIsDecidedAgain() {
        elect();

        CompletableFuture<AcceptedRequest> answer = ask("priority", "high");
        records.put(KEY, vm().assignedTo(SELF));
        store.storeNext();
        assertThat(answer).as("it was decided upon what is no longer so").isNotDone();
        assertThat(vm().spec().priority()).isNotEqualTo(Priority.HIGH);
        store.storeAll();

        assertThat(answer).isCompleted();
        assertThat(vm().spec().priority()).isEqualTo(Priority.HIGH);
        assertThat(vm().phase()).as("what was written meanwhile stays").isEqualTo(new Phase.Assigned(SELF));
    }

    @Test
    void requestsAreDecidedOneAfterTheOther() {
        elect();

        CompletableFuture<AcceptedRequest> first = ask("priority", "high");
        CompletableFuture<AcceptedRequest> second = ask("maxRestarts", "7");
        store.storeNext();
        assertThat(first).isCompleted();
        assertThat(second).isNotDone();
        store.storeNext();

        assertThat(second).isCompleted();
        assertThat(vm().spec().priority()).isEqualTo(Priority.HIGH);
        assertThat(vm().spec().maxRestarts()).isEqualTo(7);
    }

    @Test
    void theEngineAndAQueueOfRequestsTakeTurns() {
        elect();
        List<CompletableFuture<AcceptedRequest>> answers = IntStream.rangeClosed(1, 50)
                .mapToObj(seconds -> ask("readyAfter", seconds + "s"))
                .toList();
        int before = views.size();

        for (CompletableFuture<AcceptedRequest> answer : answers.subList(0, 40)) {
            loop.pass(Duration.ofMillis(25));
            store.storeNext();
            assertThat(answer).isCompleted();
        }

        assertThat(answers.getLast()).isNotDone();
        assertThat(views.size() - before).as("rounds within a second").isEqualTo(10);
    }

    @Test
    void coordinatorWhoseClockIsOffGoesByThatOfMostVoters() {
        clockAhead = Duration.ofDays(1);
        Instant right = loop.instant().minus(clockAhead);
        elect();
        loop.pass(Duration.ofSeconds(1));
        report(1, true);

        ClusterView view = seat.view().orElseThrow();

        assertThat(view.since()).isEqualTo(right);
        assertThat(view.now()).isEqualTo(right.plusSeconds(1));
        assertThat(view.nodes().get(SELF).heard().orElseThrow().at()).isEqualTo(view.now());
    }

    @Test
    void coordinatorThatLearnsThatItsClockIsOffHasTheNextOneElected() {
        List<String> calls = new ArrayList<>();
        seat.campaign(new Election() {
            @Override
            public void overthrow(NodeId leader) {
                throw new AssertionError("nobody is silent");
            }

            @Override
            public void campaign(Listener listener) {
                calls.add("campaign");
            }

            @Override
            public void close() {
                calls.add("close");
                seat.resigned("this node has withdrawn");
            }
        });
        elect();
        loop.pass(Duration.ofSeconds(1));
        assertThat(calls).containsExactly("campaign");

        clockAhead = Duration.ofDays(-1);
        loop.pass(Duration.ofSeconds(2));

        assertThat(calls).containsExactly("campaign", "close", "campaign");
        assertThat(seat.isSeated()).isFalse();
        elect();
        loop.pass(Duration.ofSeconds(2));
        assertThat(seat.view().orElseThrow().now()).isEqualTo(loop.instant().plus(Duration.ofDays(1)));
        assertThat(calls).hasSize(3);
    }

    private NodeOrders report(long sequence, boolean isListed) {
        GuestReport guest = new GuestReport(
                OWN,
                GuestState.RUNNING,
                1L << 20,
                "",
                Optional.empty(),
                isListed,
                isListed,
                GuestWait.NONE,
                false,
                false,
                Vitals.UNKNOWN,
                "",
                "");
        return seat.heard(UsualReport.of(SELF, 1)
                        .sequence(sequence)
                        .guests(List.of(guest))
                        .build())
                .orElseThrow();
    }

    private CompletableFuture<AcceptedRequest> add() {
        return seat.submit(addition(OWN, DesiredState.RUNNING)).toCompletableFuture();
    }

    private static Request addition(VmId vm, DesiredState desired) {
        return new Request.AddVm(
                new Request.Context("admin", "", false, ""), VmSpec.of(vm, 1L << 20), Optional.empty(), desired);
    }

    @Test
    void aVmThatRunsIsPutInOnceItsHostHasWrittenDownThatItsLeaseHoldsIt() {
        elect();
        assertThat(report(1, false).listings()).isEmpty();

        CompletableFuture<AcceptedRequest> answer = add();
        assertThat(report(2, false).listings()).containsExactly(OWN);
        store.storeAll();
        assertThat(answer).isNotDone();
        assertThat(records.find(RecordKey.of(OWN))).isEmpty();
        assertThat(seat.isIdle()).isFalse();

        assertThat(report(3, true).listings()).isEmpty();
        store.storeAll();
        assertThat(answer).isCompleted();
        assertThat(records.find(RecordKey.of(OWN)).orElseThrow().value().phase())
                .isEqualTo(new Phase.Placed(SELF, 1));
    }

    @Test
    void aVmWhoseHostDoesNotSayThatItsLeaseHoldsItIsRefusedAfterAWhile() {
        elect();
        report(1, false);

        CompletableFuture<AcceptedRequest> answer = add();
        loop.pass(Duration.ofSeconds(4));
        report(2, false);
        assertThat(answer).isNotDone();
        loop.pass(Duration.ofSeconds(2));

        assertThat(answer).isCompletedExceptionally();
        assertThatThrownBy(answer::join).hasMessageContaining("has not yet confirmed that its lease covers the VM");
        assertThat(records.find(RecordKey.of(OWN))).isEmpty();
    }

    @Test
    void aHostHasMoreTimeToPutAVmUnderItsLeaseIfManyAreAddedTogether() {
        elect();
        report(1, false);
        List<Request> parts = new ArrayList<>(List.of(addition(OWN, DesiredState.RUNNING)));
        IntStream.range(0, 50).forEach(i -> parts.add(addition(VmId.of("other" + i), DesiredState.OFF)));

        CompletableFuture<AcceptedRequest> answer = seat.submitTogether(parts).getFirst();
        for (int report = 2; report <= 5; report++) {
            store.storeAll();
            loop.pass(Duration.ofSeconds(2));
            report(report, false);
        }
        assertThat(answer).isNotDone();
        report(6, true);
        store.storeAll();

        assertThat(answer).isCompleted();
    }

    @Test
    void waitingRequestsFailWhenTheCoordinatorResigns() {
        elect();
        CompletableFuture<AcceptedRequest> beingStored = ask("priority", "high");
        CompletableFuture<AcceptedRequest> waiting = ask("maxRestarts", "7");

        seat.resigned("the connection is gone");

        assertNobodyDecides(waiting);
        store.storeAll();
        assertNobodyDecides(beingStored);
        assertThat(seat.isSeated()).isFalse();
    }
}
