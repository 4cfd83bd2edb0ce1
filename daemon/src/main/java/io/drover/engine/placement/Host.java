package io.drover.engine.placement;

import io.drover.model.Limits;
import io.drover.model.NodeId;
import io.drover.model.PersistentSet;
import io.drover.model.VmId;
import io.drover.model.node.HealthLevel;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.NodeReport;
import io.drover.model.report.ResourceReport;
import io.drover.model.vm.VmSpec;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A node as placement sees it.
 *
 * @param closed why it accepts no VMs; empty if it accepts them
 * @param health worse than healthy if it is to be avoided
 * @param memoryTotal in bytes; 0 if it has not told its resources
 * @param memoryFree bytes still available after all incoming VMs; may be negative
 * @param vms its current and incoming VMs, except those that are leaving
 * @param leaving the VMs that are moving away and may still run here
 * @param networks the names of its virtual switches
 * @param cpusFree how many more virtual processors it may run; may be negative
 * @param guestsMax the most VMs that it may have
 * @param abilities what it has to offer besides room and switches
 * @param stale the VMs that it cannot take, because it has kept their registrations from before a failover
 * @param cpusPerVm the most virtual processors that one VM may have
 */
@RecordBuilder
public record Host(
        NodeId id,
        Optional<Obstacle> closed,
        HealthLevel health,
        long memoryTotal,
        long memoryFree,
        Set<VmId> vms,
        Set<VmId> leaving,
        List<String> networks,
        long cpusFree,
        int guestsMax,
        HostAbilities abilities,
        Set<VmId> stale,
        int cpusPerVm) {

    /** More virtual processors than any host's VMs have together. */
    public static final long ANY_CPUS = 1L << 50;

    public Host {
        vms = PersistentSet.copyOf(vms);
        leaving = PersistentSet.copyOf(leaving);
        networks = List.copyOf(networks);
        stale = Set.copyOf(stale);
    }

    /** Creates a host without limits of its own on processors and VMs. */
    public Host(
            NodeId id,
            Optional<String> closed,
            HealthLevel health,
            long memoryTotal,
            long memoryFree,
            Set<VmId> vms,
            Set<VmId> leaving,
            List<String> networks) {
        this(
                id,
                closed.map(Obstacles::closed),
                health,
                memoryTotal,
                memoryFree,
                vms,
                leaving,
                networks,
                ANY_CPUS,
                Limits.VMS_PER_NODE,
                HostAbilities.UNKNOWN,
                Set.of(),
                Integer.MAX_VALUE);
    }

    /** Returns an open host as it reports itself, without the VMs that are on their way. */
    public static Host of(NodeReport report) {
        ResourceReport resources = report.resources();
        return new Host(
                report.node(),
                Optional.empty(),
                HealthLevel.HEALTHY,
                resources.memoryTotal(),
                resources.memoryAvailable(),
                Set.of(),
                Set.of(),
                resources.networks(),
                ANY_CPUS,
                Limits.VMS_PER_NODE,
                report.abilities().host(),
                Set.of(),
                report.cpusPerVm());
    }

    /** Returns an open host of which only the computer name is known. */
    public static Host unread(String computer) {
        return new Host(
                NodeId.ofComputer(computer),
                Optional.empty(),
                HealthLevel.HEALTHY,
                0,
                0,
                Set.of(),
                Set.of(),
                List.of(),
                ANY_CPUS,
                Limits.VMS_PER_NODE,
                HostAbilities.UNKNOWN.withComputer(computer),
                Set.of(),
                Integer.MAX_VALUE);
    }

    /** Returns this host with the computer name by which its Windows cluster knows it, also before its first survey. */
    public Host named(String computer) {
        return abilities.computer().isEmpty()
                ? copy().abilities(abilities.withComputer(computer)).build()
                : this;
    }

    /** Returns whether its memory and its switches are known. */
    boolean hasToldResources() {
        return memoryTotal > 0;
    }

    /** Returns this host after guests have taken this many more bytes of memory. */
    public Host less(long memory) {
        return memory == 0 ? this : changed(-memory, 0, vms, leaving);
    }

    /** Returns the number of current and incoming VMs. */
    public int guests() {
        return vms.size();
    }

    /** Returns the share of its memory that would be free after this many more bytes are used. */
    double freeShareAfter(long bytes) {
        return (double) (memoryFree - bytes) / Math.max(1, memoryTotal);
    }

    /** Returns this host after the VM has arrived. */
    public Host with(VmSpec vm) {
        return copy().memoryFree(memoryFree - vm.memory())
                .cpusFree(cpusFree - vm.cpus())
                .vms(PersistentSet.copyOf(vms).with(vm.id()))
                .abilities(abilities.after(vm.traits().carriedBytes()))
                .build();
    }

    /** Returns this host after the VM has left, whether or not it is leaving already. */
    public Host without(VmSpec vm) {
        return changed(
                vm.memory(),
                vms.contains(vm.id()) ? vm.cpus() : 0,
                PersistentSet.copyOf(vms).without(vm.id()),
                PersistentSet.copyOf(leaving).without(vm.id()));
    }

    /** Returns this host while the VM is moving away and still uses its memory. */
    public Host leftBy(VmSpec vm) {
        return changed(
                0, vm.cpus(), without(vm).vms(), PersistentSet.copyOf(leaving).with(vm.id()));
    }

    private Host changed(long memory, int cpus, Set<VmId> nextVms, Set<VmId> nextLeaving) {
        return copy().memoryFree(memoryFree + memory)
                .cpusFree(cpusFree + cpus)
                .vms(nextVms)
                .leaving(nextLeaving)
                .build();
    }

    /** Returns this host closed for the given reason, unless it is already closed. */
    public Host closedFor(String why) {
        return closedBy(Obstacles.closed(why));
    }

    /** Returns this host closed by an obstacle, unless it is already closed. */
    public Host closedBy(Obstacle obstacle) {
        return closed.isPresent() ? this : copy().closed(Optional.of(obstacle)).build();
    }

    /** Returns this host as it would be if it accepted VMs. */
    public Host opened() {
        return opened(health);
    }

    /** Returns this host open, but ranked after every host that is in service. */
    public Host asLastResort() {
        return opened(HealthLevel.FATAL);
    }

    private Host opened(HealthLevel rank) {
        return copy().closed(Optional.empty()).health(rank).build();
    }

    /** Returns this host without a place for one more VM. */
    public Host full() {
        return copy().guestsMax(0).build();
    }

    /** Returns this host as it would be without stale registrations, copies of VMs, or anything else that it reports. */
    Host cleaned() {
        return copy().stale(Set.of()).abilities(HostAbilities.UNKNOWN).build();
    }

    /** Returns this host as if it had whatever it is only {@linkplain HostAbilities#withoutSuspicions suspected} to lack. */
    public Host withoutSuspicions() {
        return copy().abilities(abilities.withoutSuspicions()).build();
    }

    /** Returns this host for VMs that are to start from the copies that it has. */
    public Host forReplicas() {
        return copy().stale(Set.of())
                .abilities(abilities.withoutSuspicions().withCopies(Set.of()))
                .build();
    }

    private HostBuilder copy() {
        return HostBuilder.builder(this);
    }
}
