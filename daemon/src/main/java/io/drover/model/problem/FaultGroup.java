package io.drover.model.problem;

import io.drover.model.VmId;
import io.drover.model.remedy.Remedy;
import io.drover.model.text.Summaries;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The problems of a status that have one cause.
 *
 * @param lead the problem that the others follow from, or the first of several alike
 * @param others in the order of the status
 */
public record FaultGroup(Fault lead, List<Fault> others) {

    public FaultGroup {
        others = List.copyOf(others);
    }

    /**
     * Groups problems by their subjects, their causes and the {@link Grouping} of their kinds. A failover leads the
     * problems of its host. The critical groups come first. Pure.
     */
    public static List<FaultGroup> of(List<Fault> problems) {
        Map<String, Fault> ofHosts = new HashMap<>();
        Map<String, Fault> ofVms = new HashMap<>();
        problems.stream().filter(news -> news.kind() == FaultKind.FAILOVER).forEach(failover -> {
            failover.nodes().forEach(host -> ofHosts.put(host.value(), failover));
            failover.vms().forEach(vm -> ofVms.put(vm.value(), failover));
        });
        for (Fault problem : problems) {
            if (problem.kind().grouping().leadsItsHost() || isFailedUpdate(problem)) {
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
        return switch (problem.kind().grouping()) {
            case UNDER_ITS_NODES, VM_UNDER_ITS_NODES -> ofItsNodes;
            case VM_UNDER_ANY_CAUSE -> ofItsNodes.or(() -> Optional.ofNullable(ofVms.get(problem.subject())));
            case HOST_OUT, UNDER_ITS_HOST -> Optional.ofNullable(ofHosts.get(problem.subject()));
            case UNDER_ITS_NODES_OR_VMS ->
                ofItsNodes.or(() -> problem.vms().stream()
                        .map(vm -> ofVms.get(vm.value()))
                        .filter(Objects::nonNull)
                        .findFirst());
            case ALONE, ALIKE, HOST_AWAY, VM -> Optional.empty();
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
        return problem.kind().grouping().isOfVm()
                || problem.cause() == Cause.ROLE_FAILED
                || problem.kind().grouping() == Grouping.ALIKE
                || (problem.kind() == FaultKind.UPDATE_MISSED && !isFailedUpdate(problem));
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
        return all().filter(fault -> fault.kind().grouping().isOfVm() && fault.cause() == Cause.DECISION_NEEDED)
                .count();
    }

    /** Returns the VMs that have a problem in it, or that its cause affects. */
    public List<String> vms() {
        Stream<String> own =
                all().filter(problem -> problem.kind().grouping().isOfVm()).map(Fault::subject);
        return Stream.concat(
                        own, all().flatMap(problem -> problem.vms().stream()).map(VmId::value))
                .distinct()
                .toList();
    }

    /** Whether its problems are all alike, and none is the cause of the others. */
    public boolean isOfEquals() {
        return !others.isEmpty() && isOneOfMany(lead);
    }

    /** Returns one short line for the whole group. The problems' own texts have the details. */
    public String title() {
        return lead.kind().title(this);
    }

    /** Returns the titles of what follows from the group's cause. */
    public List<String> effects() {
        return isOfEquals()
                ? List.of()
                : of(others).stream().map(FaultGroup::title).toList();
    }

    /** Returns the word for the group's severity in the status and in notifications. */
    public String severityWord() {
        return isCritical() ? "critical" : "warning";
    }

    String subject() {
        return lead.subject();
    }

    Cause cause() {
        return lead.cause();
    }

    /** Returns how many problems the title stands for. */
    int count() {
        return isOfEquals() ? others.size() + 1 : 1;
    }

    /** Returns the VM's name, or words such as "3 VMs". */
    String vmOrCount() {
        return count() == 1 ? subject() : count() + " VMs";
    }

    String vmsAre(String state) {
        return vmOrCount() + (count() == 1 ? " is " : " are ") + state;
    }

    /** Returns the end of a title that asks an administrator to decide; empty if no VM waits for that. */
    String decision() {
        long vms = undecidedVms();
        String forWhom = lead.kind() == FaultKind.NODE_DOWN ? " for " + Summaries.count(vms, "VM") : "";
        return vms == 0 ? "" : ": a decision is needed" + forWhom;
    }

    /** Returns the title for a kind that has its figures only in its text. */
    String firstClause() {
        return lead.clauses().getFirst();
    }
}
