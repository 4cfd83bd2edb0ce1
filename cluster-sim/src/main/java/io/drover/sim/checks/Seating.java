package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.NodeMode;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.RuleScope;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Priority;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Where the VMs are by the records, and where else they could be. It tries all combinations and shares no code with the
 * product's planners, so that it can judge them. It knows only the usable hosts, memory, possible owners, stale
 * registrations, enforced rules and what the outsider has done. Single use.
 */
public final class Seating {
    private final ClusterSettings settings;
    private final Map<NodeId, Long> memory = new TreeMap<>();

    /** The hosts that are not paused. One that Drover has paused counts only for VMs that are down. */
    private final Set<NodeId> inService = new TreeSet<>();

    private final Map<VmId, VmSpec> specs = new TreeMap<>();
    private final Map<VmId, NodeId> seats = new TreeMap<>();
    private final Set<VmId> wanted = new TreeSet<>();
    private final SimCluster cluster;

    public Seating(SimCluster cluster) {
        this.cluster = cluster;
        Ensemble records = cluster.world().ensemble();
        settings = records.truth(RecordKey.CONFIG).orElse(cluster.plan().settings());
        cluster.plan().nodes().stream()
                .filter(node -> !node.isWitness() && isUsable(node.id()))
                .forEach(node -> memory.put(node.id(), node.memory() - usedOutsideCluster(node.id())));
        memory.keySet().stream().filter(node -> !isPaused(node)).forEach(inService::add);
        for (VmRecord vm : records.truth(RecordKind.VMS)) {
            specs.put(vm.id(), vm.spec());
            if (vm.desired() == DesiredState.RUNNING) {
                wanted.add(vm.id());
            }
            if (!(vm.phase() instanceof Phase.Stopped)) {
                seats.put(vm.id(), vm.phase().node().orElseThrow());
            }
        }
    }

    private long usedOutsideCluster(NodeId node) {
        return cluster.machine(node).hypervisor().guests().stream()
                .filter(guest -> guest.state().isInMemory()
                        && cluster.world()
                                .ensemble()
                                .truth(RecordKey.of(guest.vm()))
                                .isEmpty())
                .mapToLong(GuestStatus::memory)
                .sum();
    }

    private boolean isUsable(NodeId node) {
        return !cluster.machine(node).isHalted()
                && !cluster.manualPauses().contains(node)
                && !cluster.namesakes().ended().contains(node);
    }

    private boolean isPaused(NodeId node) {
        return cluster.world()
                .ensemble()
                .truth(RecordKey.of(node))
                .filter(record -> record.mode() == NodeMode.PAUSED)
                .isPresent();
    }

    /** Returns whether a VM that is off could start without any other moving. */
    public boolean canStart(VmId vm, Optional<NodeId> onlyOn) {
        return memory.keySet().stream()
                .filter(node -> onlyOn.map(node::equals).orElse(true) && hasRoom(vm, node) && admits(vm, node))
                .anyMatch(node -> joinsItsGroup(vm, node) || fitsOnOneHost(group(vm)));
    }

    /**
     * Returns whether a highly available VM should run, and another host could start it, if need be after preemptions or
     * live migrations.
     */
    boolean couldFailOver(VmId vm, NodeId from) {
        if (!wanted.contains(vm) || !spec(vm).isProtected()) {
            return false;
        }
        Map<VmId, NodeId> before = new TreeMap<>(seats);
        seats.entrySet()
                .removeIf(seat -> seat.getKey().equals(vm)
                        || seat.getValue().equals(from)
                        || spec(seat.getKey()).priority().compareTo(spec(vm).priority()) > 0);
        boolean fits = memory.keySet().stream()
                .filter(node -> !node.equals(from)
                        && cluster.machine(node).hypervisor().shares().opens(spec(vm)))
                .anyMatch(node -> fitsAfterMigrations(vm, node, from));
        seats.putAll(before);
        return fits;
    }

    private boolean fitsAfterMigrations(VmId vm, NodeId node, NodeId lost) {
        if (hasRoom(vm, node) && admits(vm, node)) {
            return true;
        }
        Map<VmId, NodeId> before = new TreeMap<>(seats);
        List<VmId> movable = seats.keySet().stream()
                .filter(other -> node.equals(seats.get(other)) && spec(other).movesLive())
                .toList();
        movable.forEach(seats::remove);
        boolean fits = hasRoom(vm, node) && admits(vm, node);
        seats.put(vm, node);
        fits = fits && seat(movable, lost);
        seats.remove(vm);
        seats.putAll(before);
        return fits;
    }

    /** Returns whether a usable host other than this one could run a VM if it were empty. */
    boolean hasOtherHost(VmId vm, NodeId from) {
        return memory.entrySet().stream()
                .anyMatch(host -> !host.getKey().equals(from)
                        && host.getValue() >= spec(vm).memory()
                        && suits(spec(vm), host.getKey()));
    }

    /** Returns the possible owners that have the memory for a VM. */
    public Stream<NodeId> hostsWithRoom(VmId vm) {
        return memory.keySet().stream().filter(node -> suits(spec(vm), node) && hasRoom(vm, node));
    }

    /** Returns whether another host could take a VM together with all others that would need a host if its own failed. */
    public boolean isSureOfAHost(VmId vm) {
        NodeId from = seats.get(vm);
        List<VmId> homeless = wanted.stream()
                .filter(other -> !seats.containsKey(other) || Objects.equals(seats.get(other), from))
                .toList();
        long needed = homeless.stream().mapToLong(other -> spec(other).memory()).sum();
        // A VM that has to go elsewhere may have other VMs move aside, into this host's room.
        return enforced().noneMatch(rule -> rule.vms().stream().anyMatch(homeless::contains))
                && inService.stream()
                        .filter(node -> !node.equals(from) && needed <= free(node))
                        .anyMatch(node ->
                                homeless.stream().allMatch(other -> !isStale(other, node) && admits(other, node)));
    }

    /**
     * Returns whether the other hosts could take the VMs of any one host, in whichever order they are placed. Where that
     * takes a search, the product's planner may miss the answer.
     */
    public boolean isSureOfASpareHost() {
        return inService.stream().allMatch(this::isSureToSpare);
    }

    private boolean isSureToSpare(NodeId lost) {
        List<VmId> homeless = wanted.stream()
                .filter(vm -> !seats.containsKey(vm) || (lost.equals(seats.get(vm)) && spec(vm).failsOver()))
                .toList();
        if (enforced().anyMatch(rule -> rule.vms().stream().anyMatch(homeless::contains))) {
            return false;
        }
        long needed = homeless.stream().mapToLong(vm -> spec(vm).memory()).sum();
        long largest =
                homeless.stream().mapToLong(vm -> spec(vm).memory()).max().orElse(0);
        List<Long> rooms = inService.stream()
                .filter(node -> !node.equals(lost))
                .filter(node -> homeless.stream().allMatch(vm -> !isStale(vm, node) && admits(vm, node)))
                .map(this::free)
                .toList();
        // A host refuses a VM only when it has less left than the largest one needs.
        long usable =
                rooms.stream().mapToLong(room -> Math.max(0, room - largest)).sum();
        return needed <= usable || rooms.stream().anyMatch(room -> needed <= room);
    }

    /** Returns whether the rule of this name exists, and the VMs are not where it wants them. */
    public boolean isBroken(String rule) {
        return settings.rules().stream().anyMatch(each -> each.name().equals(rule) && !holds(each));
    }

    private boolean joinsItsGroup(VmId vm, NodeId node) {
        return group(vm).stream()
                .filter(other -> !other.equals(vm) && seats.containsKey(other))
                .allMatch(other -> node.equals(seats.get(other)));
    }

    private boolean fitsOnOneHost(Set<VmId> group) {
        List<VmSpec> members =
                group.stream().filter(wanted::contains).map(this::spec).toList();
        long needed = members.stream().mapToLong(VmSpec::memory).sum();
        return memory.entrySet().stream()
                .anyMatch(host ->
                        host.getValue() >= needed && members.stream().allMatch(vm -> suits(vm, host.getKey())));
    }

    /** Returns an enforced rule that is broken, although one live migration, perhaps after another, would mend it. */
    public Optional<String> mendableRule() {
        return enforced()
                .filter(rule -> !holds(rule))
                .flatMap(rule -> mend(rule, 2)
                        .map(moves -> "rule " + rule.name() + " stays broken, although this would mend it:" + moves)
                        .stream())
                .findFirst();
    }

    private Optional<String> mend(AffinityRule rule, int moves) {
        for (VmId vm : List.copyOf(seats.keySet())) {
            for (NodeId node : inService) {
                NodeId from = Objects.requireNonNull(seats.remove(vm));
                boolean mayMove = !node.equals(from)
                        && spec(vm).movesLive()
                        && !isStale(vm, node)
                        && !isTied(vm, rule)
                        && joinsItsGroup(vm, node)
                        && hasRoom(vm, node)
                        && admits(vm, node);
                Optional<String> rest = Optional.empty();
                if (mayMove) {
                    seats.put(vm, node);
                    rest = holds(rule) ? Optional.of("") : moves > 1 ? mend(rule, moves - 1) : Optional.empty();
                }
                seats.put(vm, from);
                if (rest.isPresent()) {
                    return Optional.of(" " + vm + " to " + node + rest.get());
                }
            }
        }
        return Optional.empty();
    }

    /** Hyper-V receives no VM of which it has a registration already. */
    private boolean isStale(VmId vm, NodeId node) {
        return cluster.world().hasRegistrations()
                && cluster.machine(node)
                        .hypervisor()
                        .state(vm)
                        .filter(state -> !state.isInMemory())
                        .isPresent();
    }

    /** A VM that another rule keeps with others never moves alone, even while those are off. */
    private boolean isTied(VmId vm, AffinityRule except) {
        return enforced()
                .anyMatch(rule -> !rule.equals(except)
                        && rule.kind() == AffinityRule.Kind.TOGETHER
                        && rule.vms().contains(vm));
    }

    void move(VmId vm, NodeId node) {
        seats.put(vm, node);
    }

    /** Returns whether the other hosts have the memory for the VMs of any one. */
    boolean hasSpareHost() {
        Map<VmId, NodeId> before = new TreeMap<>(seats);
        for (NodeId lost : inService) {
            List<VmId> homeless = seats.keySet().stream()
                    .filter(vm -> lost.equals(seats.get(vm))
                            && spec(vm).isProtected()
                            && spec(vm).priority() != Priority.NO_AUTO_START)
                    // No room would help a VM that every other host has a stale registration of.
                    .filter(vm -> inService.stream().anyMatch(node -> !node.equals(lost) && !isStale(vm, node)))
                    .toList();
            homeless.forEach(seats::remove);
            boolean fit = seat(homeless, lost);
            seats.putAll(before);
            if (!fit) {
                return false;
            }
        }
        return true;
    }

    private boolean seat(List<VmId> vms, NodeId lost) {
        if (vms.isEmpty()) {
            return true;
        }
        VmId vm = vms.get(0);
        for (NodeId node : inService) {
            if (!node.equals(lost) && !isStale(vm, node) && hasRoom(vm, node) && admits(vm, node)) {
                seats.put(vm, node);
                if (seat(vms.subList(1, vms.size()), lost)) {
                    return true;
                }
                seats.remove(vm);
            }
        }
        return false;
    }

    /** Whether rules or possible owners limit where VMs go. */
    boolean hasLimits() {
        return enforced().findAny().isPresent()
                || specs.values().stream().anyMatch(vm -> !vm.possibleOwners().isEmpty());
    }

    private boolean hasRoom(VmId vm, NodeId node) {
        return spec(vm).memory() <= free(node);
    }

    private long free(NodeId node) {
        long used = seats.keySet().stream()
                .filter(other -> node.equals(seats.get(other)))
                .mapToLong(other -> spec(other).memory())
                .sum();
        return memory.getOrDefault(node, 0L) - used;
    }

    private boolean suits(VmSpec vm, NodeId node) {
        return vm.mayRunOn(node) && cluster.machine(node).hypervisor().hasProcessorsFor(vm);
    }

    private boolean admits(VmId vm, NodeId node) {
        return suits(spec(vm), node)
                && !cluster.world().outsider().bars(vm, node)
                && enforced()
                        .filter(rule -> rule.vms().contains(vm))
                        .allMatch(rule -> rule.vms().stream()
                                .filter(other -> !other.equals(vm) && seats.containsKey(other))
                                .allMatch(other -> agree(rule, node, Objects.requireNonNull(seats.get(other)))));
    }

    /** Returns the VMs that share a host with this one. Rules that have a VM in common make one group. */
    private Set<VmId> group(VmId vm) {
        Set<VmId> group = new TreeSet<>(Set.of(vm));
        for (int before = 0; before < group.size(); ) {
            before = group.size();
            enforced()
                    .filter(rule -> rule.kind() == AffinityRule.Kind.TOGETHER && rule.scope() == RuleScope.HOST)
                    .filter(rule -> rule.vms().stream().anyMatch(group::contains))
                    .forEach(rule -> group.addAll(rule.vms()));
        }
        return group;
    }

    private boolean holds(AffinityRule rule) {
        List<NodeId> nodes =
                rule.vms().stream().map(seats::get).filter(Objects::nonNull).toList();
        return IntStream.range(0, nodes.size())
                .allMatch(i -> nodes.subList(0, i).stream().allMatch(other -> agree(rule, nodes.get(i), other)));
    }

    private boolean agree(AffinityRule rule, NodeId one, NodeId other) {
        return settings.placement().racks().share(rule.scope(), one, other)
                == (rule.kind() == AffinityRule.Kind.TOGETHER);
    }

    private Stream<AffinityRule> enforced() {
        return settings.rules().stream().filter(AffinityRule::enforced);
    }

    private VmSpec spec(VmId vm) {
        return Objects.requireNonNull(specs.get(vm));
    }
}
