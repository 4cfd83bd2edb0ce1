package io.drover.node;

import io.drover.model.NodeId;
import io.drover.model.node.PowerState;
import io.drover.node.port.Loop;
import io.drover.node.port.Power;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Tests the fencing devices of the living nodes, so that a wrong password or a dead controller is known before it
 * matters. Each minute it asks the next node's devices, and again those that have failed. Runs on the node's loop.
 */
final class DeviceTests {
    private static final Duration EVERY = Duration.ofMinutes(1);

    private final NodeId self;
    private final Loop loop;
    private final Power power;
    private final Predicate<NodeId> isAlive;
    private final Set<NodeId> failed = new TreeSet<>();
    private final Map<NodeId, String> faults = new HashMap<>();
    private NodeId last;

    DeviceTests(NodeId self, Loop loop, Power power, Predicate<NodeId> isAlive) {
        this.self = self;
        this.loop = loop;
        this.power = power;
        this.isAlive = isAlive;
        // Each node begins behind itself, so that they do not all ask one controller.
        this.last = self;
    }

    void start() {
        loop.every(EVERY, this::test);
    }

    private void test() {
        TreeSet<NodeId> living = new TreeSet<>(power.nodes());
        living.removeIf(node -> node.equals(self) || !isAlive.test(node));
        failed.retainAll(living);
        faults.keySet().retainAll(living);
        if (!living.isEmpty()) {
            last = Objects.requireNonNullElse(living.higher(last), living.first());
            Set<NodeId> asked = new TreeSet<>(failed);
            asked.add(last);
            asked.forEach(node -> loop.when(power.test(node), (reading, failure) -> answered(node, reading)));
        }
    }

    /** One failure is not told: controllers are often busy, and the node may have just died. */
    private void answered(NodeId node, Power.Reading reading) {
        if (reading.state() == PowerState.ON) {
            failed.remove(node);
            faults.remove(node);
        } else if (!failed.add(node)) {
            String what = reading.state() == PowerState.OFF
                    ? "reports that the node is off, although it is running: "
                    : "gives no answer: ";
            faults.put(node, what + reading.words());
        }
    }

    /** Returns what is wrong with each node's devices, worded to follow "the device". */
    Map<NodeId, String> faults() {
        return faults;
    }
}
