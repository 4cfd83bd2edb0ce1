package io.drover.model.problem;

import io.drover.model.VmId;
import io.drover.model.remedy.Remedy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The problems of a status that have one cause.
 *
 * @param lead the problem that the others follow from, or the first of several alike
 * @param others in the order of the status
 */
public record FaultGroup(Fault lead, List<Fault> others) {
    private static final Set<FaultKind> OF_A_HOST =
            EnumSet.of(FaultKind.NODE_DOWN, FaultKind.NODE_AWAY, FaultKind.MAINTENANCE_FAILED);

    private static final Set<FaultKind> OF_A_VM = EnumSet.of(
            FaultKind.VM_DOWN,
            FaultKind.VM_KEPT,
            FaultKind.VM_UNMONITORED,
            FaultKind.VM_UNPROTECTED,
            FaultKind.VM_HUNG,
            FaultKind.REPLICATION_FAILING,
            FaultKind.REPLICATION_UNKNOWN,
            FaultKind.VM_PAUSED,
            FaultKind.VM_UNSAFE);

    public FaultGroup {
        others = List.copyOf(others);
    }

    /** Groups problems by their kinds, subjects and causes. A failover leads the problems of its host. The
     * critical groups come first. Pure. */
    public static List<FaultGroup> of(List<Fault> problems) {
        Map<String, Fault> ofHosts = new HashMap<>();
        Map<String, Fault> ofVms = new HashMap<>();
        problems.stream().filter(news -> news.kind() == FaultKind.FAILOVER).forEach(failover -> {
            failover.nodes().forEach(host -> ofHosts.put(host.value(), failover));
            failover.vms().forEach(vm -> ofVms.put(vm.value(), failover));
        });
        for (Fault problem : problems) {
            if (OF_A_HOST.contains(problem.kind()) || isFailedUpdate(problem)) {
                ofHosts.putIfAbsent(problem.subject(), problem);
            }
            if (problem.kind() == FaultKind.NODE_DOWN
                    || problem.kind() == FaultKind.STORAGE_LOST
                    || problem.cause() == Cause.VOLUME_WITHOUT_ACCESS) {
                Fault root = ofHosts.getOrDefault(problem.subject(), problem);
                problem.vms().forEach(vm -> ofVms.putIfAbsent(vm.value(), root));
            }
        }
        Optional<Fault> failedUpdate = problems.stream()
                .filter(FaultGroup::isFailedUpdate)
                .findFirst()
                .map(failed -> ofHosts.getOrDefault(failed.subject(), failed));
        Map<String, Fault> firstAlike = new HashMap<>();
        Map<Fault, List<Fault>> byLead = new LinkedHashMap<>();
        for (Fault problem : problems) {
            Fault lead = rootOf(problem, ofHosts, ofVms)
                    .or(() -> failedUpdate.filter(_ -> isEndOfFailedUpdate(problem)))
                    .orElseGet(() -> isOneOfMany(problem)
                            ? firstAlike.computeIfAbsent(problem.kind() + " " + problem.cause(), _ -> problem)
                            : problem);
            List<Fault> others = byLead.computeIfAbsent(lead, _ -> new ArrayList<>());
            if (!lead.equals(problem)) {
                others.add(problem);
            }
        }
        return byLead.entrySet().stream()
                .map(group -> new FaultGroup(group.getKey(), group.getValue()))
                .sorted(Comparator.comparing((FaultGroup group) -> !group.isCritical())
                        .thenComparing(group -> group.lead.kind() != FaultKind.FAILOVER))
                .toList();
    }

    private static Optional<Fault> rootOf(Fault problem, Map<String, Fault> ofHosts, Map<String, Fault> ofVms) {
        Optional<Fault> ofItsNodes = problem.nodes().stream()
                .map(node -> ofHosts.get(node.value()))
                .filter(Objects::nonNull)
                .findFirst();
        return switch (problem.kind()) {
            case NO_COORDINATOR, QUORUM_AT_RISK, FENCING_ON_HOLD, VM_UNMONITORED, VM_KEPT, REPLICATION_FAILING ->
                ofItsNodes;
            case VM_DOWN, VM_HUNG, VM_PAUSED -> ofItsNodes.or(() -> Optional.ofNullable(ofVms.get(problem.subject())));
            case NODE_DOWN, DRAIN_FAILED, MAINTENANCE_FAILED, UPDATE_MISSED, FENCING_DEVICE, WINDOWS_CLUSTER ->
                Optional.ofNullable(ofHosts.get(problem.subject()));
            case WINDOWS_CLUSTER_DEGRADED ->
                ofItsNodes.or(() -> problem.vms().stream()
                        .map(vm -> ofVms.get(vm.value()))
                        .filter(Objects::nonNull)
                        .findFirst());
            default -> Optional.empty();
        };
    }

    private static boolean isFailedUpdate(Fault problem) {
        return problem.kind() == FaultKind.MAINTENANCE_FAILED
                || (problem.kind() == FaultKind.UPDATE_MISSED && problem.cause() == Cause.UPDATE_FAILED);
    }

    /** Whether it has a host that has failed in a rolling update. */
    public boolean isFailedUpdate() {
        return all().anyMatch(FaultGroup::isFailedUpdate);
    }

    private static boolean isEndOfFailedUpdate(Fault problem) {
        return problem.kind() == FaultKind.MAINTENANCE_STOPPED
                || (problem.kind() == FaultKind.MAINTENANCE_ENDED && problem.cause() == Cause.UPDATE_FAILED);
    }

    private static boolean isOneOfMany(Fault problem) {
        return OF_A_VM.contains(problem.kind())
                || problem.cause() == Cause.ROLE_FAILED
                || problem.kind() == FaultKind.STALE_REGISTRATION
                || problem.kind() == FaultKind.OLD_COPY_SAVED
                || (problem.kind() == FaultKind.UPDATE_MISSED && !isFailedUpdate(problem))
                || problem.kind() == FaultKind.PATH_BROKEN;
    }

    public Stream<Fault> all() {
        return Stream.concat(Stream.of(lead), others.stream());
    }

    public boolean isCritical() {
        return all().anyMatch(Fault::isCritical);
    }

    /** Returns what to do about one of its problems, if that is particular to it. */
    public Remedy besidesLead(Fault fault) {
        return fault.ownToDo().filter(own -> !own.equals(lead.toDo())).orElse(Remedy.NONE);
    }

    /** Returns how many of its VMs stay down until an administrator decides about their replicas. */
    public long undecidedVms() {
        return all().filter(fault -> OF_A_VM.contains(fault.kind()) && fault.cause() == Cause.DECISION_NEEDED)
                .count();
    }

    /** Returns the VMs that have a problem in it, or that its cause affects. */
    public List<String> vms() {
        Stream<String> own =
                all().filter(problem -> OF_A_VM.contains(problem.kind())).map(Fault::subject);
        return Stream.concat(
                        own, all().flatMap(problem -> problem.vms().stream()).map(VmId::value))
                .distinct()
                .toList();
    }

    /** Whether its problems are all alike, and none is the cause of the others. */
    public boolean isOfEquals() {
        return !others.isEmpty() && isOneOfMany(lead);
    }
}
