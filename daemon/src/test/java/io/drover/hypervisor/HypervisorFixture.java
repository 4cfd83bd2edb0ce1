package io.drover.hypervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;

/** The hosts and adapter hooks that the tests of {@link HypervisorContract} use. */
public abstract class HypervisorFixture {
    protected static final NodeId A = new NodeId("a");
    protected static final NodeId B = new NodeId("b");

    /** A name that needs care in paths, command lines, XML and WQL. */
    protected static final VmId VM = new VmId("Büro's R&D, 01");

    /** Bytes a second at which sending a guest takes about four seconds. */
    static final long SLOW = 16L << 20;

    static final Duration SOON = Duration.ofSeconds(20);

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

    void onlyWith(LiveMigration.HandOver kind) {
        Assumptions.assumeTrue(handOver() == kind, () -> "says nothing of a hand-over that is " + handOver());
    }

    /** Lets time pass until something is so. */
    protected void awaitThat(String what, BooleanSupplier condition) {
        await(what).atMost(SOON).pollInterval(Duration.ofMillis(10)).until(condition::getAsBoolean);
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

    void started() {
        host(A).start(vm(VM));
        awaitCounting(A);
    }

    protected final Optional<GuestState> state(NodeId node) {
        return host(node).guests().stream()
                .filter(guest -> guest.vm().equals(VM))
                .map(GuestStatus::state)
                .findFirst();
    }

    void assertStillRunning(NodeId node) {
        assertThat(state(node)).contains(GuestState.RUNNING);
        awaitCounting(node);
    }

    protected final void awaitCounting(NodeId node) {
        long from = counter(node, VM);
        awaitThat("that it counts", () -> counter(node, VM) > from + 2);
    }

    static void assertRefused(Kind kind, ThrowingRunnable act) {
        HypervisorException refusal = catchThrowableOfType(HypervisorException.class, act::run);
        assertThat(refusal).isNotNull();
        assertThat(refusal.kind()).as(refusal.getMessage()).isEqualTo(kind);
        assertThat(refusal.getMessage()).isNotEmpty();
        assertThat(refusal.remedy()).isNotEmpty();
    }
}
