package io.drover.node.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.disk.BootMark;
import io.drover.disk.DeadlineFile;
import io.drover.disk.NodeDisk;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.watchdog.Deadlines;
import io.drover.model.NodeId;
import io.drover.model.node.LeaseState;
import io.drover.model.node.NodeHome;
import io.drover.model.node.RenewalOutcome;
import io.drover.model.node.VoterSet;
import io.drover.model.settings.LeaseTerms;
import io.drover.node.TestDisk;
import io.drover.node.TestLog;
import io.drover.node.TestLoop;
import io.drover.node.port.Disk;
import io.drover.node.port.NodeObserver;
import io.drover.node.port.VoterCalls;
import io.drover.node.watchdog.WatchdogPage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs a {@link LeaseKeeper} in virtual time, with real voters and real files. */
abstract class LeaseKeeperFixture {
    static final NodeId A = new NodeId("a");
    static final NodeId B = new NodeId("b");
    static final NodeId C = new NodeId("c");
    static final BootMark BOOT = new BootMark(5L << 40);
    static final LeaseTerms TERMS = new LeaseTerms(
            Duration.ofSeconds(2),
            Duration.ofMillis(100),
            Duration.ofMillis(500),
            Duration.ofMillis(500),
            Duration.ofMillis(500),
            Duration.ofMillis(50),
            500);

    final TestLoop loop = new TestLoop();
    final TestLog log = new TestLog();
    final Map<NodeId, LocalVoter> localVoters = new TreeMap<>();
    private final Map<NodeId, String> addresses = new TreeMap<>();
    final Set<NodeId> silent = new HashSet<>();
    final Told told = new Told();
    final List<VoterCalls.Request> requests = new ArrayList<>();
    Duration othersBehind = Duration.ZERO;
    Duration answerDelay = Duration.ZERO;

    @TempDir
    private Path folder;

    VoterSet voters = VoterSet.NONE;
    WatchdogPage file;
    NodeDisk disk;

    @BeforeEach
    void begin() throws IOException {
        for (NodeId node : List.of(A, B, C)) {
            TestDisk voters = new TestDisk();
            LocalVoter localVoter = new LocalVoter(node, TERMS, voters.voter(), voters, loop::nanos);
            assertThat(localVoter.open()).isCompleted();
            localVoter.isNew();
            localVoters.put(node, localVoter);
            addresses.put(node, node + ":7400");
            announce(this.voters.with(node));
        }
        start(BOOT);
    }

    void announce(VoterSet next) {
        localVoters
                .values()
                .forEach(localVoter -> assertThat(localVoter.announce(next, Map.of(), 1))
                        .isCompletedWithValue(new VoterCalls.Announced(next.version(), "")));
        voters = next.nowKnown();
    }

    @AfterEach
    void end() {
        disk.close();
        assertThat(log.defects()).isEmpty();
    }

    void start(BootMark boot) throws IOException {
        file = DeadlineFile.open(folder.resolve("deadlines"), boot);
        disk = new NodeDisk(folder, folder, boot);
    }

    LeaseKeeper keeper() {
        Disk.LeaseRecord kept = disk.lease();
        LocalVoter own = localVoters.get(A);
        VoterAccess access = new VoterAccess(A, own, new Wire(), kept.addresses());
        LeaseKeeper keeper = new LeaseKeeper(loop, own, access, file, disk, kept, log, told, () -> 0.5);
        keeper.onChange(() -> told.changed(keeper));
        keeper.start(NodeHome.UNKNOWN);
        if (kept.addresses().isEmpty()) {
            keeper.termsAre(TERMS, TERMS);
            keeper.addressesAre(addresses);
        }
        return keeper;
    }

    LeaseKeeper held(long incarnation) {
        LeaseKeeper keeper = keeper();
        keeper.joined(incarnation);
        assertThat(keeper.state(incarnation)).isEqualTo(LeaseState.HELD);
        loop.pass(Duration.ofSeconds(1));
        return keeper;
    }

    Deadlines deadlines() {
        return file.read().orElseThrow();
    }

    /** Other voters, as they are reached from here. One that is silent does not answer within the deadline. */
    final class Wire implements VoterCalls {
        private <T> CompletionStage<T> ask(
                String address, Duration deadline, Function<LocalVoter, CompletionStage<T>> question) {
            NodeId voter = new NodeId(address.substring(0, address.indexOf(':')));
            if (!silent.contains(voter)) {
                return question.apply(localVoters.get(voter));
            }
            CompletableFuture<T> answer = new CompletableFuture<>();
            loop.after(deadline, () -> answer.completeExceptionally(new TimeoutException()));
            return answer;
        }

        private CompletionStage<Renewed> delayed(Renewed renewed) {
            if (answerDelay.isZero()) {
                return CompletableFuture.completedStage(renewed);
            }
            CompletableFuture<Renewed> answer = new CompletableFuture<>();
            loop.after(answerDelay, () -> answer.complete(renewed));
            return answer;
        }

        @Override
        public CompletionStage<Renewed> renew(String address, Request request, Duration deadline) {
            requests.add(request);
            return ask(
                    address,
                    deadline,
                    localVoter -> delayed(localVoter
                            .renew(request)
                            .toRenewed()
                            .at(loop.instant().minus(othersBehind))));
        }

        @Override
        public CompletionStage<Duration> revoke(
                String address, NodeId node, long incarnation, long epoch, Duration deadline) {
            return ask(address, deadline, localVoter -> localVoter.revoke(node, incarnation, epoch));
        }

        @Override
        public CompletionStage<Announced> announce(
                String address, VoterSet voters, Map<NodeId, Long> revoked, long epoch, Duration deadline) {
            return ask(address, deadline, localVoter -> localVoter.announce(voters, revoked, epoch));
        }
    }

    final class Told implements NodeObserver {
        final List<LeaseState> states = new ArrayList<>();
        final List<Long> moments = new ArrayList<>();
        final List<Long> revoked = new ArrayList<>();
        final List<Boolean> marks = new ArrayList<>();
        final List<String> answers = new ArrayList<>();
        final List<Duration> margins = new ArrayList<>();

        void changed(LeaseKeeper keeper) {
            marks.add(keeper.isHoldMarkSet());
            if (states.isEmpty() || states.getLast() != keeper.state()) {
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
