package io.drover.node.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.coordination.RecordKey;
import io.drover.engine.migration.MigrationAction;
import io.drover.engine.migration.MigrationEvent;
import io.drover.engine.migration.MigrationOffer;
import io.drover.hypervisor.HostFacts;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.UsualSettings;
import io.drover.model.VmId;
import io.drover.model.operation.MoveProgress;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.node.EmptyHost;
import io.drover.node.MemoryRecords;
import io.drover.node.TestLog;
import io.drover.node.TestLoop;
import io.drover.node.port.MoveStreams;
import io.drover.node.port.NodeObserver;
import io.drover.node.port.Permit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A target whose source falls silent, in virtual time. */
class PromisesTest {
    private static final NodeId SOURCE = new NodeId("a");
    private static final NodeId TARGET = new NodeId("b");
    private static final VmId VM = new VmId("vm1");
    private static final long MEMORY = 64L << 20;
    private static final OperationId OPERATION = new OperationId("1-1");

    private final TestLoop loop = new TestLoop();
    private final TestLog log = new TestLog();
    private final MemoryRecords records = new MemoryRecords();
    private final EmptyHost host = new EmptyHost(MEMORY);
    private final Place place = new Place();
    private final Source source = new Source();
    private final Moves moves = new Moves(
            new MovePorts(
                    TARGET,
                    loop,
                    records,
                    host,
                    host,
                    (address, offer, attempt, longest, heard) -> {
                        throw new AssertionError("nothing leaves this node");
                    },
                    log,
                    new NodeObserver() {},
                    0),
            place);
    private Consumer<MigrationEvent.ForTarget> heard = event -> {};

    @BeforeEach
    void offer() {
        VmRecord record = VmRecord.added(VmSpec.of(VM, MEMORY), DesiredState.RUNNING)
                .assignedTo(SOURCE)
                .claimedBy(SOURCE, 1)
                .migrating(new Phase.Migrating(SOURCE, 1, TARGET, OPERATION, 1));
        records.put(RecordKey.of(VM), record);
        heard = moves.offered(
                new MigrationOffer(
                        record.spec(),
                        record.generation(),
                        record.revision(),
                        SOURCE,
                        OPERATION,
                        1,
                        EmptyHost.FACTS.transport(),
                        EmptyHost.FACTS.cpuFeatures(),
                        EmptyHost.FACTS.machine()),
                source);
    }

    private long promised() {
        return moves.promisedMemory(Map.of());
    }

    @Test
    void promiseThatNobodyUsesEndsAtItsExpiry() {
        assertThat(source.told).containsExactly(new MigrationAction.SendAccept("here", Duration.ofSeconds(30)));
        loop.pass(Duration.ofMillis(29_900));
        assertThat(promised()).isEqualTo(MEMORY);
        assertThat(host.isReceiving()).isTrue();

        loop.pass(Duration.ofMillis(200));

        assertThat(promised()).isZero();
        assertThat(host.isReceiving()).isFalse();
        assertThat(log.says("its memory is no longer reserved")).isTrue();
        assertThat(source.told.get(1))
                .isInstanceOfSatisfying(
                        MigrationAction.SendTargetFailed.class,
                        told -> assertThat(told.text()).isEqualTo("no message from node a for 30 s"));
    }

    @Test
    void sourceThatIsNotThereToBeToldFindsANoteInTheRecord() {
        loop.pass(Duration.ofSeconds(31));
        assertThat(place.told).containsExactly("began vm1");
        assertThat(note()).isEmpty();

        loop.pass(Duration.ofSeconds(30));

        assertThat(note()).contains("no message from node a for 30 s");
        assertThat(place.told).containsExactly("began vm1", "ended vm1");
        assertThat(source.hasEnded).isTrue();
        assertThat(moves.isIdle()).isTrue();
    }

    private Optional<String> note() {
        return records.find(RecordKey.of(VM))
                .orElseThrow()
                .value()
                .lastMigration()
                .map(MigrationResult::reason);
    }

    @Test
    void promiseIsKeptForAsLongAsTheSourceSaysHowFarItIs() {
        for (int i = 0; i < 10; i++) {
            loop.pass(Duration.ofSeconds(20));
            heard.accept(new MigrationEvent.ProgressReported(MoveProgress.NONE));
        }
        loop.pass(Duration.ofMillis(29_900));
        assertThat(promised()).isEqualTo(MEMORY);

        loop.pass(Duration.ofMillis(200));

        assertThat(promised()).isZero();
    }

    private static final class Source implements MoveStreams.Stream {
        private final List<MigrationAction> told = new ArrayList<>();
        private boolean hasEnded;

        @Override
        public void send(MigrationAction.Message message) {
            told.add(message);
        }

        @Override
        public void end() {
            hasEnded = true;
        }

        @Override
        public void cut(String why) {
            hasEnded = true;
        }
    }

    private static final class Place implements MoveHost {
        private final List<String> told = new ArrayList<>();

        @Override
        public long incarnation() {
            return 1;
        }

        @Override
        public ClusterSettings settings() {
            return UsualSettings.NEWEST;
        }

        @Override
        public Optional<String> address(NodeId node) {
            return Optional.empty();
        }

        @Override
        public HostFacts facts() {
            return EmptyHost.FACTS;
        }

        @Override
        public Optional<String> notAccepting() {
            return Optional.empty();
        }

        @Override
        public boolean isLeaseHeld() {
            return true;
        }

        @Override
        public Permit permit() {
            return Permit.NOT_NEEDED;
        }

        @Override
        public void began(VmSpec vm) {
            told.add("began " + vm.id());
        }

        @Override
        public void holds(VmId vm) {}

        @Override
        public void ended(VmId vm) {
            told.add("ended " + vm);
        }

        @Override
        public void changed() {}
    }
}
