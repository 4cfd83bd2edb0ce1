package io.drover.sim.world;

import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.windows.PowerAnswer.Course;
import io.drover.model.windows.PowerOrder;
import io.drover.model.windows.RoleState;
import io.drover.sim.kernel.Program;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Carries out the agents' calls that stop a role of a simulated Windows cluster, or bring it online. */
public final class SimRolePower {
    private final World world;
    private final SimWindowsCluster cluster;
    private final List<BiConsumer<NodeId, PowerOrder>> listeners = new ArrayList<>();

    SimRolePower(World world, SimWindowsCluster cluster) {
        this.world = world;
        this.cluster = cluster;
    }

    /** Tells a listener of each order just before it takes effect, with the node whose agent has given it. */
    public void listen(BiConsumer<NodeId, PowerOrder> listener) {
        listeners.add(listener);
    }

    /** Makes one call, which can fail or hang like any other on its host. Its result is the last that it gives to {@code answer}. */
    public void change(
            NodeId node, Program caller, PowerOrder order, Consumer<Course> answer, SimHypervisor.Done done) {
        HypervisorCalls calls = world.machine(node).hypervisor().calls();
        calls.call(caller, calls.quickTime(), done, () -> {
            VmId role = cluster.roles().inGroup(order.group()).orElseThrow();
            if (!cluster.answersOn(node)) {
                return SimHypervisor.failure(Kind.UNREACHABLE, "the cluster service is not running");
            }
            answer.accept(Course.ACCEPTED);
            Optional<String> refusal = order.change() == PowerOrder.Change.START
                    ? start(node, role, order, answer)
                    : stop(node, role, order);
            return refusal.flatMap(why -> SimHypervisor.failure(Kind.REFUSED, why));
        });
    }

    private Optional<String> stop(NodeId node, VmId role, PowerOrder order) {
        SimHypervisor host = world.machine(node).hypervisor();
        Guest guest = host.guest(role);
        if (guest == null || cluster.roles().state(role) != RoleState.ONLINE) {
            return Optional.of("it does not run on this host");
        } else if (world.faults().isDue(role, GuestFaults.Act.STOP, node) || !guest.busyWith.isEmpty()) {
            return Optional.of("its guest cannot stop now");
        } else if (order.change() == PowerOrder.Change.SHUT_DOWN
                && !host.stops().takesShutdown(guest)) {
            return Optional.of("its guest does not accept a shutdown");
        }
        listeners.forEach(listener -> listener.accept(node, order));
        cluster.note("the role " + role + " is asked to " + order.change().text());
        if (order.change() == PowerOrder.Change.SAVE) {
            host.saved().saveNow(guest, GuestEvent.SAVED_BY_WINDOWS, false);
        } else {
            host.stops().beginShutdown(guest, world.kernel().now());
        }
        return Optional.empty();
    }

    /** A paused node takes no role, and brings none online. */
    private Optional<String> start(NodeId node, VmId role, PowerOrder order, Consumer<Course> answer) {
        WindowsRoles roles = cluster.roles();
        RoleState state = roles.state(role);
        if (!state.isAtRest()) {
            answer.accept(state == RoleState.ONLINE ? Course.NEEDLESS : Course.OPEN);
        } else if (!cluster.takesRoles(node)
                || !roles.possibleOwners(role).contains(node)
                || !cluster.answersOn(roles.owner(role))) {
            return Optional.of("the node is not available for this operation");
        } else if (roles.owner(role).equals(node)) {
            listeners.forEach(listener -> listener.accept(node, order));
            cluster.note("the role " + role + " is brought online");
            roles.bringOnline(role);
        } else {
            answer.accept(Course.OPEN);
            cluster.note("the role " + role + " is moved back to " + node);
            roles.moveOffline(role, node);
        }
        return Optional.empty();
    }
}
