package io.drover.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.coordination.Candidate;
import io.drover.coordination.Coordination;
import io.drover.coordination.Election;
import io.drover.coordination.Membership;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Versioned;
import io.drover.disk.BootMark;
import io.drover.disk.DeadlineFile;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.update.ClusterSnapshot;
import io.drover.engine.update.RollingUpdateStep;
import io.drover.engine.update.StepResult;
import io.drover.hypervisor.HostLoad;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.LeaseState;
import io.drover.model.node.LiveNode;
import io.drover.model.node.NodeHome;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.VoterSet;
import io.drover.model.report.NodeReport;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.FeatureLevel;
import io.drover.model.settings.LeaseTerms;
import io.drover.model.vm.Assignments;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.node.lease.LeaseKeeper;
import io.drover.node.lease.LocalVoter;
import io.drover.node.lease.VoterAccess;
import io.drover.node.port.AgentParts;
import io.drover.node.port.Disk;
import io.drover.node.port.LocalServer;
import io.drover.node.port.NodeObserver;
import io.drover.node.update.HostAnswers;
import io.drover.node.update.RollingUpdateLeader;
import io.drover.node.update.UpdateParts;
import io.drover.node.watchdog.WatchdogPage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node that is alone in its cluster, in virtual time, with records that are stored when a test says so. */
class NodeTest {
    private static final NodeId SELF = new NodeId("a");
    private static final VmId VM = new VmId("vm1");
    private static final long MEMORY = 1L << 30;
    private static final VoterSet VOTERS = VoterSet.NONE.with(SELF);

    private final TestLoop loop = new TestLoop();
    private final TestLog log = new TestLog();
    private final MemoryRecords records = new MemoryRecords();
    private final SlowRecords store = new SlowRecords(records);
    private final List<GuestStatus> guests = new ArrayList<>();
    private final Deque<NodeReport> reports = new ArrayDeque<>();
    private final TestDisk disk = new TestDisk();
    private boolean isListedAtJoin;
    private boolean isNextLookBroken;
    private boolean isJoinHanging;
    private boolean isLoadUnreadable;
    private final EmptyHost host = new EmptyHost(MEMORY) {
        @Override
        public CompletionStage<List<GuestStatus>> poll() {
            if (isNextLookBroken) {
                isNextLookBroken = false;
                throw new IllegalStateException("a bug");
            }
            return CompletableFuture.completedStage(List.copyOf(guests));
        }

        @Override
        public CompletionStage<HostLoad> load() {
            return isLoadUnreadable ? CompletableFuture.failedStage(new IOException("no answer")) : super.load();
        }
    };

    @TempDir
    private Path folder;

    private LocalVoter localVoter;
    private WatchdogPage page;
    private LeaseKeeper keeper;
    private LocalServer server = LocalServer.NONE;
    private Node node;

    @BeforeEach
    void join() throws IOException {
        records.put(RecordKey.VOTERS, VOTERS);

        localVoter = new LocalVoter(SELF, LeaseTerms.UNSTORED, disk.voter(), disk, loop::nanos);
        assertThat(localVoter.open()).isCompleted();
        assertThat(localVoter.announce(VOTERS, Map.of(), 1)).isCompleted();
        page = DeadlineFile.open(folder.resolve("deadlines"), new BootMark(5L << 40));
        startAgent(dataFolder("first"));
        loop.pass(Duration.ofSeconds(5));
        assertThat(node.isAtRest()).isTrue();
    }

    /** Returns an unused data folder, always on the same host. */
    private static Folder dataFolder(String id) {
        return new Folder(id, new TreeSet<>(List.of("3cecef0012ab")), false, 0, Optional.empty(), "", Optional.empty());
    }

    private void startAgent(Folder data) {
        VoterAccess access = new VoterAccess(SELF, localVoter, new Alone(), Map.of());
        NodeObserver observer = new NodeObserver() {};
        keeper =
                new LeaseKeeper(loop, localVoter, access, page, disk, Disk.LeaseRecord.NOTHING, log, observer, () -> 0);
        keeper.start(NodeHome.UNKNOWN);
        node = new Node(
                new Identity(SELF, false, true, "a:7400", "a:7480", "1", 0, data, Optional.empty(), ""),
                new NodePorts(
                        loop,
                        new Place(),
                        host,
                        host,
                        (address, offer, attempt, longest, heard) -> {
                            throw new AssertionError("there is no other node");
                        },
                        (address, report, orders) -> reports.add(report),
                        new Alone(),
                        new Alone(),
                        new AgentParts() {
                            @Override
                            public LocalServer server() {
                                return server;
                            }
                        },
                        log,
                        observer),
                new LeaseParts(localVoter, access, keeper, disk),
                new UpdateParts(
                        Optional.empty(),
                        new HostAnswers(
                                SELF,
                                loop,
                                new HostAnswers.Ports(
                                        Optional.empty(), Optional.empty(), Optional::empty, Optional::empty)),
                        new NoUpdates()),
                view -> List.of(),
                List::of,
                why -> {
                    throw new AssertionError(why);
                });
        loop.execute(node::start);
    }

    private void give() {
        VmRecord given =
                VmRecord.added(VmSpec.of(VM, MEMORY / 2), DesiredState.RUNNING).assignedTo(SELF);
        records.put(RecordKey.of(VM), given);
        records.put(RecordKey.assignmentsOf(SELF), Assignments.none(SELF).follow(given));
    }

    /** Only the first host of a cluster joins as incarnation 1, so the number does not tell that a host is new. */
    @Test
    void aNewHostKnowsBeforeItJoinsThatNoneOfItsGuestsIsClustered() {
        assertThat(isListedAtJoin).isTrue();
    }

    @Test
    void nodeStartsWhatItIsGivenOnceItsClaimIsStored() {
        give();
        loop.pass(Duration.ofSeconds(5));
        assertThat(host.started()).isEmpty();

        store.storeAll();

        assertThat(host.started()).containsOnly(VM);
    }

    @Test
    void nodeThatIsWrittenDownAsLeftStartsNothingThatItIsGivenMeanwhile() {
        assertThat(node.hostLeaves(true)).isCompletedWithValue(new HostLeave.Left(List.of(), false));

        CompletionStage<Node.Stopped> left = node.stop();
        give();
        store.storeAll();
        loop.pass(Duration.ofSeconds(5));
        store.storeAll();

        assertThat(left).isCompletedWithValue(new Node.Stopped(true, false));
        assertThat(records.find(RecordKey.of(SELF)).orElseThrow().value().fencing())
                .isEqualTo(FencingState.LEFT);
        assertThat(host.started()).as("another node may have it at once").isEmpty();
    }

    @Test
    void shutdownWaitsForTheServerWhichReturnsIfItIsCancelled() {
        List<String> calls = new ArrayList<>();
        CompletableFuture<Void> withdrawn = new CompletableFuture<>();
        server = new LocalServer() {
            @Override
            public CompletionStage<Void> withdraw() {
                calls.add("withdraw");
                return withdrawn;
            }

            @Override
            public void restore() {
                calls.add("restore");
            }
        };
        NodeId other = new NodeId("b");
        records.put(RecordKey.of(other), NodeRecord.unseen(other, false).joined());
        NodeRecord own = records.find(RecordKey.of(SELF)).orElseThrow().value();
        records.put(RecordKey.of(SELF), own.withMode(NodeMode.LEAVING, own.drainStatus(), Optional.empty(), "", ""));

        for (int second = 0; second < 10; second++) {
            assertThat(node.hostLeaves(true)).isCompletedWithValue(new HostLeave.Left(List.of(), false));
            loop.pass(Duration.ofSeconds(1));
        }
        withdrawn.complete(null);

        assertThat(node.hostLeaves(true)).isCompletedWithValue(new HostLeave.Left(List.of(), true));
        assertThat(node.hostLeaves(false)).isCompleted();
        assertThat(calls).containsExactly("withdraw", "restore");
    }

    @Test
    void hostMayNotShutDownWhileAGuestCouldStillBeTakenBack() {
        guests.add(new GuestStatus(VM, GuestState.DEPARTED, MEMORY, true, ""));
        loop.pass(Duration.ofSeconds(5));

        assertThat(node.hostLeaves(true)).isCompletedWithValue(new HostLeave.Left(List.of(VM), false));
    }

    @Test
    void reportDoesNotOfferTheMemoryOfAGuestThatStartedAfterTheLastMeasurement() {
        isLoadUnreadable = true;
        guests.add(new GuestStatus(VM, GuestState.RUNNING, MEMORY / 4, true, ""));
        loop.pass(Duration.ofSeconds(5));

        assertThat(node.lastReport().orElseThrow().resources().memoryAvailable())
                .isEqualTo(MEMORY * 3 / 4);
    }

    @Test
    void aNodeThatIsAlwaysRevokedRejoinsWithBackOff() {
        assertThat(localVoter.revoke(SELF, 1_000_000, 1)).isCompleted();

        loop.pass(Duration.ofSeconds(1));
        assertThat(node.incarnation()).as("the first time at once").isGreaterThan(1);

        loop.pass(Duration.ofMinutes(1));
        assertThat(node.incarnation()).as("0.5 s, 1 s, 2 s and so on").isBetween(6L, 9L);
    }

    @Test
    void anAgentWithANewDataFolderRenewsItsHostsLeaseWhileItsJoinHangs() {
        long incarnation = node.incarnation();
        loop.end();
        isJoinHanging = true;

        startAgent(dataFolder("second"));
        loop.pass(LeaseTerms.UNSTORED.duration().multipliedBy(2));

        assertThat(node.isMember()).isFalse();
        assertThat(keeper.state(incarnation)).isEqualTo(LeaseState.HELD);
    }

    /** It needs the records to renew the lease, which is running out in the meantime. */
    @Test
    void anAgentWithANewDataFolderRetriesFailedReadsQuickly() {
        long incarnation = node.incarnation();
        loop.end();
        isJoinHanging = true;
        records.setUnreadable(path -> true);
        startAgent(dataFolder("second"));
        loop.pass(Duration.ofMillis(250));
        assertThat(keeper.incarnation()).isZero();

        records.setUnreadable(path -> false);
        loop.pass(Duration.ofMillis(250));

        assertThat(keeper.state(incarnation)).isEqualTo(LeaseState.HELD);
    }

    /** The coordination service, of which nobody becomes the leader. */
    private final class Place implements Coordination, Membership, Election {
        @Override
        public RecordStore records() {
            return store;
        }

        @Override
        public Election election() {
            return this;
        }

        @Override
        public Membership membership() {
            return this;
        }

        @Override
        public void overthrow(NodeId leader) {
            throw new AssertionError("there is no other node");
        }

        @Override
        public void onConnection(Consumer<Connection> listener) {
            listener.accept(Connection.CONNECTED);
        }

        @Override
        public CompletionStage<NodeRecord> join(
                Candidate candidate, LongFunction<LiveNode> announcement, Membership.Listener listener) {
            if (isJoinHanging) {
                return new CompletableFuture<>();
            }
            isListedAtJoin |=
                    node.incarnation() == 0 && disk.protectedGuests().equals(Optional.of(ProtectedGuests.NONE));
            NodeRecord before =
                    records.find(RecordKey.of(SELF)).map(Versioned::value).orElse(candidate.first());
            return CompletableFuture.completedStage(
                    records.put(RecordKey.of(SELF), before.joined()).value());
        }

        @Override
        public void campaign(Election.Listener listener) {}

        @Override
        public void close() {}
    }

    @Test
    void anOldAgentThatReturnsToAnUpgradedClusterKeepsNobodyOut() {
        loop.end();
        records.put(RecordKey.CONFIG, ClusterSettings.DEFAULTS);
        records.put(
                new RecordKey<>(RecordKind.LIVE, "b"), new LiveNode(new NodeId("b"), 1, "b:7400", "b:7480", "0.7.0"));
        startAgent(dataFolder("first"));
        loop.pass(Duration.ofSeconds(5));

        assertThat(node.isMember()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"0.6.0, 8, false", "0.7.0-SNAPSHOT, 9, false", "0.7.0-SNAPSHOT, 9, true"})
    void anAgentJoinsAnOlderClusterOnlyOnceTheOlderAgentsAreGone(String version, int level, boolean isHalfway) {
        RecordKey<LiveNode> other = new RecordKey<>(RecordKind.LIVE, "b");
        loop.end();
        records.put(RecordKey.CONFIG, isHalfway ? ClusterSettings.DEFAULTS : ClusterSettings.UNSTORED.asOfLevel(level));
        if (isHalfway) {
            records.put(
                    new RecordKey<>(RecordKind.LIVE, "c"),
                    new LiveNode(new NodeId("c"), 1, "c:7400", "c:7480", "0.8.0-SNAPSHOT"));
        }
        records.put(other, new LiveNode(new NodeId("b"), 1, "b:7400", "b:7480", version));
        startAgent(dataFolder("first"));
        loop.pass(Duration.ofSeconds(5));

        assertThat(node.isMember()).isFalse();
        assertThat(log.texts())
                .filteredOn(text -> text.startsWith("does not join"))
                .singleElement()
                .asString()
                .contains("b (" + version + ")", "install release 0.8", "stop all agents");

        records.removeUnseen(other);
        loop.pass(Duration.ofSeconds(2));
        assertThat(node.isMember()).isTrue();
    }

    @Test
    void agentThatIsTooOldForTheClusterEnds() {
        records.put(RecordKey.CONFIG, ClusterSettings.UNSTORED.asOfLevel(FeatureLevel.NEWEST + 1));

        assertThatThrownBy(() -> loop.pass(Duration.ofSeconds(1)))
                .rootCause()
                .hasMessageContaining("too old for the cluster");
    }

    @Test
    void nodeBeginsAnewAfterAStepThatBrokeOff() {
        long before = node.incarnation();

        isNextLookBroken = true;
        loop.pass(Duration.ofSeconds(10));

        assertThat(node.incarnation()).isEqualTo(before + 1);
        assertThat(node.isAtRest()).isTrue();
    }

    private static final class NoUpdates implements RollingUpdateLeader.Ports {
        @Override
        public ClusterSnapshot snapshot(ClusterView view) {
            throw new AssertionError("no update runs");
        }

        @Override
        public CompletionStage<StepResult.CommandState> task(long run, RollingUpdateStep.Execute step) {
            throw new AssertionError("no update runs");
        }
    }
}
