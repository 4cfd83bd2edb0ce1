package io.drover.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.coordination.Candidate;
import io.drover.coordination.Coordination;
import io.drover.coordination.Election;
import io.drover.coordination.Membership;
import io.drover.coordination.NotAdmittedException;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordStore;
import io.drover.model.NodeId;
import io.drover.model.node.HostEndpoint;
import io.drover.model.node.LiveNode;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.VoterSet;
import io.drover.model.problem.RequestError;
import io.drover.node.port.AgentParts;
import io.drover.node.port.NodeObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

/** What becomes of an agent whose name may stand for another one. */
class JoiningTest {
    private static final NodeId SELF = new NodeId("a");
    private static final HostEndpoint ENDPOINT = new HostEndpoint("smb://10.0.0.1:445", "a1b2");

    private final TestLoop loop = new TestLoop();
    private final TestLog log = new TestLog();
    private final MemoryRecords records = new MemoryRecords();
    private final EmptyHost host = new EmptyHost(1L << 30);
    private final List<NodeRecord> joined = new ArrayList<>();
    private final List<RequestError> refused = new ArrayList<>();
    private Optional<Candidate.Refusal> answer = Optional.empty();
    private String otherFolder = "folder-1";
    private boolean isKeptOut;
    private final List<VoterSet> votersAtJoin = new ArrayList<>();

    private final Joining joining = new Joining(
            new Identity(SELF, false, true, "a:7400", "a:7480", "1", 0),
            new NodePorts(
                    loop,
                    new Place(),
                    host,
                    host,
                    (address, offer, attempt, longest, heard) -> {
                        throw new AssertionError("there is no other node");
                    },
                    (address, report, orders) -> {},
                    new Alone(),
                    new Alone(ENDPOINT),
                    new AgentParts() {},
                    log,
                    new NodeObserver() {}),
            new RecordReader(loop, records, log),
            (record, voters) -> {
                joined.add(record);
                votersAtJoin.add(voters);
            },
            () -> {},
            () -> isKeptOut = true,
            new ExitListener() {
                @Override
                public void accept(String why) {
                    throw new AssertionError(why);
                }

                @Override
                public void refused(RequestError problem) {
                    refused.add(problem);
                }
            });

    private void start(Candidate.Refusal refusal) {
        answer = Optional.of(refusal);
        joining.start();
        loop.pass(Duration.ofSeconds(10));
    }

    @Test
    void agentEndsIfAnotherOfItsNameLives() {
        start(Candidate.Refusal.OTHER_IS_ALIVE);
        assertThat(isKeptOut).isTrue();
        assertThat(refused).as("a session may outlive its agent").isEmpty();
        assertThat(log.texts()).singleElement().asString().contains("b:7400", "'node' in its configuration");

        loop.pass(Duration.ofSeconds(30));

        assertThat(refused)
                .singleElement()
                .satisfies(problem -> assertThat(problem.why()).contains("b:7400"));
        assertThat(joined).isEmpty();
    }

    @Test
    void agentWaitsForTheEndOfASessionThatMayBeItsOwn() {
        otherFolder = "";
        start(Candidate.Refusal.OTHER_IS_ALIVE);

        loop.pass(Duration.ofMinutes(10));

        assertThat(refused).isEmpty();
    }

    @Test
    void agentWaitsForTheProofThatTheOneBeforeExecutesNothing() {
        start(Candidate.Refusal.OTHER_MAY_BE_ALIVE);
        loop.pass(Duration.ofMinutes(10));
        assertThat(refused).isEmpty();
        assertThat(log.texts()).singleElement().asString().contains("drover node confirm-dead a", "replaces: folder-1");

        answer = Optional.empty();
        loop.pass(Duration.ofSeconds(2));

        assertThat(joined).hasSize(1);
    }

    @Test
    void agentUsesTheVotersThatAreStoredWhenItJoins() {
        start(Candidate.Refusal.OTHER_MAY_BE_ALIVE);
        VoterSet replaced = VoterSet.NONE.forcedTo(new NodeId("b"));
        records.put(RecordKey.VOTERS, replaced);

        answer = Optional.empty();
        loop.pass(Duration.ofSeconds(2));

        assertThat(votersAtJoin).containsExactly(replaced);
    }

    @Test
    void hostCanBeProbedBeforeItsAgentHasReported() {
        joining.start();
        loop.pass(Duration.ofSeconds(1));

        assertThat(joined)
                .singleElement()
                .satisfies(node -> assertThat(node.host().endpoints()).containsExactly(ENDPOINT));
    }

    /** The coordination service, which lets nobody in as long as there is a refusal. */
    private final class Place implements Coordination, Membership {
        @Override
        public CompletionStage<NodeRecord> join(
                Candidate candidate, LongFunction<LiveNode> announcement, Membership.Listener listener) {
            return answer.<CompletionStage<NodeRecord>>map(why -> CompletableFuture.failedStage(
                            new NotAdmittedException(new Candidate.Entry.Refused(why, "b:7400", otherFolder))))
                    .orElseGet(() ->
                            CompletableFuture.completedStage(candidate.first().joined()));
        }

        @Override
        public Membership membership() {
            return this;
        }

        @Override
        public RecordStore records() {
            return records;
        }

        @Override
        public Election election() {
            throw new AssertionError("nobody is elected before it has joined");
        }

        @Override
        public void onConnection(Consumer<Connection> listener) {}

        @Override
        public void close() {}
    }
}
