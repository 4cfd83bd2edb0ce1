package io.drover.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.node.PowerState;
import io.drover.node.port.Power;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeviceTestsTest {
    private static final NodeId SELF = new NodeId("hv1");
    private static final NodeId OTHER = new NodeId("hv2");

    private final TestLoop loop = new TestLoop();
    private PowerState said = PowerState.ON;
    private boolean isAlive = true;
    private final Power power = new Power() {
        @Override
        public Collection<NodeId> nodes() {
            return List.of(OTHER);
        }

        @Override
        public CompletionStage<Reading> read(NodeId node) {
            return CompletableFuture.completedStage(new Reading(said, "its words"));
        }

        @Override
        public CompletionStage<Reading> switchOn(NodeId node) {
            throw new AssertionError("a test switches nothing");
        }

        @Override
        public CompletionStage<Reading> switchOff(NodeId node) {
            throw new AssertionError("a test switches nothing");
        }
    };
    private final DeviceTests tests = new DeviceTests(SELF, loop, power, node -> isAlive);

    private Map<NodeId, String> nextMinute() {
        loop.pass(Duration.ofMinutes(1));
        return tests.faults();
    }

    @ParameterizedTest
    @CsvSource({
        "UNKNOWN, gives no answer: its words",
        "OFF, 'reports that the node is off, although it is running: its words'"
    })
    void twoFailedTestsAreAFaultUntilOnePasses(PowerState answer, String fault) {
        tests.start();
        said = answer;
        assertThat(nextMinute()).isEmpty();
        assertThat(nextMinute()).containsEntry(OTHER, fault);

        said = PowerState.ON;
        assertThat(nextMinute()).isEmpty();
    }

    @Test
    void aDeadNodeMayBeOff() {
        tests.start();
        isAlive = false;
        said = PowerState.OFF;
        loop.pass(Duration.ofMinutes(5));

        assertThat(tests.faults()).isEmpty();
    }
}
