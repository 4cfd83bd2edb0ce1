package io.drover.sim.shell;

import io.drover.node.Node;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.world.Machine;
import java.time.Duration;
import java.util.Optional;

/**
 * A clean host shutdown. The agent is notified and polled until it is ready; then it is stopped and the host
 * powers off or reboots. The wait has a timeout.
 */
final class HostShutdown {
    private static final long SECOND = 1_000_000_000L;
    private static final long DRAIN_TIMEOUT_NANOS = 600 * SECOND;
    private static final long SAVING = 4 * SECOND;

    /** How long a host stays down in an ordinary reboot. */
    static final Duration BEFORE_BOOT = Duration.ofSeconds(5);

    private final SimCluster cluster;
    private final Machine machine;
    private final Optional<Duration> bootsAfter;
    private final long begunAt;
    private final int cycle;
    private boolean isStopping;

    HostShutdown(SimCluster cluster, Machine machine, Optional<Duration> bootsAfter) {
        this.cluster = cluster;
        this.machine = machine;
        this.bootsAfter = bootsAfter;
        this.begunAt = cluster.world().kernel().now();
        this.cycle = machine.powerCycles();
    }

    void begin() {
        machine.beginShutdown();
        cluster.world()
                .journal()
                .note(machine.id() + " shuts down" + (bootsAfter.isPresent() ? " and boots again" : ""));
        poll();
    }

    private void poll() {
        if (machine.powerCycles() != cycle || isStopping) {
            return;
        }
        Optional<SimAgent> agent = cluster.agent(machine.id())
                .filter(found -> found.machine().agent().isResponsive());
        boolean isLate = cluster.world().kernel().now() - begunAt > DRAIN_TIMEOUT_NANOS;
        if (!isLate && agent.isEmpty() && awaitsRoles()) {
            cluster.world().kernel().after(SECOND, this::poll);
            return;
        } else if (isLate || agent.isEmpty()) {
            off(isLate ? "it has waited long enough" : "no agent asks it to wait");
            return;
        }
        Node node = agent.get().node();
        var _ = node.hostLeaves(true).thenAccept(left -> {
            if (!isStopping && left.vms().isEmpty() && left.isNoted() && !awaitsRoles()) {
                stop(node);
            }
        });
        cluster.world().kernel().after(SECOND, this::poll);
    }

    private boolean awaitsRoles() {
        return cluster.world().windows().delaysShutdown(machine.id());
    }

    private void stop(Node node) {
        isStopping = true;
        if (machine.hypervisor().automaticActions().saveGuests()) {
            // Hyper-V is stopped before the agent, which therefore sees the saved guests.
            int life = machine.agent().life();
            cluster.world().kernel().after(SAVING, () -> {
                if (machine.agent().isResponsive() && machine.agent().life() == life) {
                    OrderlyStop.atShutdown(cluster, machine, node, this::off);
                } else {
                    off("its agent has failed");
                }
            });
        } else {
            OrderlyStop.atShutdown(cluster, machine, node, this::off);
        }
    }

    private void off(String why) {
        if (machine.powerCycles() != cycle) {
            return;
        }
        var _ = machine.hypervisor().automaticActions().saveGuests();
        if (bootsAfter.isEmpty()) {
            machine.powerOff("it shuts down: " + why);
        } else {
            machine.beginReboot(why);
            int off = machine.powerCycles();
            Runnable boot = () -> {
                if (machine.powerCycles() == off) {
                    machine.boot();
                }
            };
            Kernel kernel = cluster.world().kernel();
            if (bootsAfter.get().equals(BEFORE_BOOT)) {
                kernel.after(BEFORE_BOOT.toNanos(), boot);
            } else {
                // Idle time can be skipped only before a planned event.
                kernel.plan(kernel.now() + bootsAfter.get().toNanos(), boot);
            }
        }
    }
}
