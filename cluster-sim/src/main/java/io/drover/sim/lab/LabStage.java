package io.drover.sim.lab;

import io.drover.model.NodeId;
import io.drover.model.node.HealthLevel;
import io.drover.sim.scenario.Act;
import io.drover.sim.shell.ClusterPlan;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Injects faults into the lab cluster. */
final class LabStage implements AutoCloseable {
    /** The faults that {@link #perform} knows. */
    static final Set<Class<? extends Act>> FAULTS = Set.of(
            Act.Power.class,
            Act.ProcessFault.class,
            Act.Network.class,
            Act.Partition.class,
            Act.Link.class,
            Act.Heal.class,
            Act.Coordination.class,
            Act.Server.class,
            Act.Shutdown.class,
            Act.Reboot.class,
            Act.Probe.class,
            Act.RepairAll.class);

    private final LabCluster lab;
    private final LabGuests guests;

    /** A host's shutdown waits for its VMs to leave, and the scenario goes on meanwhile. */
    private final ExecutorService shutdowns = Executors.newCachedThreadPool();

    private final Set<Integer> servers;

    /** The nodes whose agents a step has frozen, and no step has ended since. */
    private final Set<String> frozen = ConcurrentHashMap.newKeySet();

    LabStage(LabGuests guests, ClusterPlan plan) {

        this.guests = guests;
        this.lab = guests.cluster();
        this.servers = IntStream.rangeClosed(1, plan.servers()).boxed().collect(Collectors.toSet());
    }

    /** Injects or clears a fault. */
    void perform(Act act) {
        switch (act) {
            case Act.Power power -> power(power.node().value(), power.isOn());
            case Act.Shutdown shutdown ->
                shutdowns.execute(() -> shutDown(shutdown.node().value(), false));
            case Act.Reboot reboot ->
                shutdowns.execute(() -> shutDown(reboot.node().value(), true));
            case Act.Probe probe ->
                lab.node(probe.node().value()).setProbe(exitCodeOf(probe.level()), "as the scenario says");
            case Act.ProcessFault fault -> process(fault);
            case Act.Network network -> lab.plug(network.node().value(), network.isUp());
            case Act.Partition partition -> partition(partition);
            case Act.Link link -> lab.cut(link.from().value(), link.to().value(), !link.isUp());
            case Act.Heal _ -> lab.heal();
            case Act.Coordination coordination -> lab.setServersDown(servers, !coordination.isUp());
            case Act.Server server -> lab.setServersDown(Set.of(server.number() + 1), !server.isUp());
            case Act.RepairAll _ -> repairAll();
            default -> guests.perform(act);
        }
    }

    private synchronized void power(String node, boolean isOn) {
        if (isOn) {
            guests.powerIs(node, true);
            lab.powerOn(node);
        } else {
            lab.powerOff(node);
            guests.powerIs(node, false);
        }
    }

    /** Does what the installed shutdown hook and the service manager do. */
    private void shutDown(String node, boolean boots) {
        frozen.remove(node);
        if (lab.node(node).agentRuns()) {
            lab.node(node).leave();
            lab.stopAgent(node);
        }
        power(node, false);
        if (boots) {
            power(node, true);
        }
    }

    private static String exitCodeOf(HealthLevel level) {
        return switch (level) {
            case HEALTHY -> "0";
            case WARNING -> "1";
            case CRITICAL, FATAL -> "2";
        };
    }

    private void process(Act.ProcessFault fault) {
        String node = fault.node().value();
        if (fault.act() != Act.ProcessAct.THAW) {
            frozen.remove(node);
        }
        switch (fault.act()) {
            case KILL -> lab.killAgent(node);
            case FREEZE -> freeze(node);
            case THAW -> lab.freezeAgent(node, false);
            case RESTART -> lab.restartAgent(node);
            case STOP -> lab.stopAgent(node);
        }
    }

    /** Plays the service, which starts another agent once the watchdog process has ended the frozen one. */
    private void freeze(String node) {
        LabNode host = lab.node(node);
        if (host.agentRuns()) {
            host.freezeAgent();
            frozen.add(node);
            var _ = host.agentExit()
                    .thenRunAsync(
                            () -> {
                                if (frozen.remove(node) && host.watchdog().isPresent() && !host.agentRuns()) {
                                    lab.restartAgent(node);
                                }
                            },
                            CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS, Thread::startVirtualThread));
        }
    }

    /** Applies a partition. A node in no group reaches all others. */
    private void partition(Act.Partition partition) {
        Map<String, Integer> groupOf = new HashMap<>();
        for (int group = 0; group < partition.groups().size(); group++) {
            for (NodeId node : partition.groups().get(group)) {
                groupOf.put(node.value(), group);
            }
        }
        for (String from : lab.nodes()) {
            for (String to : lab.nodes()) {
                Integer group = groupOf.get(from);
                Integer other = groupOf.get(to);
                lab.cut(from, to, group != null && other != null && !group.equals(other));
            }
        }
    }

    private void repairAll() {
        lab.heal();
        lab.setServersDown(servers, false);
        for (String node : new TreeSet<>(lab.nodes())) {
            lab.plug(node, true);
            lab.freezeAgent(node, false);
            power(node, true);
        }
        guests.repair();
    }

    @Override
    public void close() {
        frozen.clear();
        shutdowns.shutdownNow();
    }
}
