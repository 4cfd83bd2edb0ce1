package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.OtherVms;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.engine.placement.MoveAnswer;
import io.drover.engine.placement.MoveVerdict;
import io.drover.engine.windows.Clearance;
import io.drover.engine.windows.RoleFit;
import io.drover.model.Grade;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.report.GuestReport;
import io.drover.model.report.HostReading;
import io.drover.model.report.HostReading.Part;
import io.drover.model.text.NameOrder;
import io.drover.model.text.Summaries;
import io.drover.model.vm.MoveCondition;
import io.drover.model.windows.Concern;
import io.drover.model.windows.ConcernKind;
import io.drover.model.windows.PartLabels;
import io.drover.model.windows.Ruling;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsNodeState;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges hosts that were read once, without agents. It has no rule of its own: it builds the view that a coordinator would
 * have of them, and asks what the status and {@link Validation} ask. Pure.
 */
public final class Inspection {
    private final List<HostReading> all;
    private final ReadHosts read;
    private final ClusterView view;
    private final WindowsClusters windows;
    private final List<InspectionFindings.Finding> findings;

    /** From the best to the worst. */
    public enum Verdict {
        HEALTHY,
        INCOMPLETE,
        DEGRADED,
        NO_CLUSTER,
        UNREACHABLE
    }

    /**
     * An answer with its reasons, which are empty for a yes.
     *
     * @param causes the conditions of moves that the reasons are about; for a yes, whether a role would be saved
     */
    public record Answer(Grade grade, List<String> reasons, Set<MoveCondition> causes) {

        private static final Answer YES = new Answer(Grade.YES, List.of());

        private Answer(Grade grade, List<String> reasons) {
            this(grade, reasons, Set.of());
        }

        /** Takes the roles that the ruling is about. */
        private static Answer of(Ruling ruling, List<RoleFit> roles) {
            Set<String> parts = ruling.reasons().stream().map(Concern::part).collect(Collectors.toSet());
            Set<MoveCondition> causes = EnumSet.noneOf(MoveCondition.class);
            roles.stream()
                    .filter(fit -> parts.contains(PartLabels.role(fit.role().group())))
                    .forEach(fit -> causes.addAll(fit.causes().keySet()));
            return new Answer(
                    ruling.grade(),
                    ruling.reasons().stream().map(InspectionFindings::why).toList(),
                    causes);
        }

        private Answer with(MoveCondition cause, boolean holds) {
            return holds ? and(new Answer(grade, List.of(), Set.of(cause))) : this;
        }

        private static Answer unless(boolean isKnown, String why) {
            return isKnown ? YES : new Answer(Grade.NOT_CHECKED, List.of(why));
        }

        /** Returns the worse of the two. */
        private Answer and(Answer other) {
            if (grade != other.grade) {
                return grade.compareTo(other.grade) > 0 ? this : other;
            }
            return new Answer(
                    grade,
                    Stream.concat(reasons.stream(), other.reasons.stream()).toList(),
                    Stream.concat(causes.stream(), other.causes.stream()).collect(Collectors.toSet()));
        }
    }

    /**
     * The answers for one host.
     *
     * @param state in its Windows cluster
     * @param memoryLeft the bytes that the other nodes would have free once they ran its roles
     */
    public record Host(
            String name,
            Optional<WindowsNodeState> state,
            Answer drain,
            Answer mayGoDown,
            Optional<Answer> failOver,
            OptionalLong runningVms,
            OptionalLong memoryLeft) {
        public boolean isReady() {
            return drain.grade() == Grade.YES && mayGoDown.grade() == Grade.YES;
        }
    }

    /** Takes the bytes of each host's memory that an agent would never give to VMs. */
    public Inspection(List<HostReading> hosts, long memoryReserve, Instant now) {
        all = List.copyOf(hosts);
        read = new ReadHosts(hosts, memoryReserve, now);
        view = read.view(Map.of());
        windows = new WindowsClusters(view);
        findings = new InspectionFindings(all, read, view, windows).all();
    }

    public ClusterView view() {
        return view;
    }

    /** Returns the findings, the worst first. */
    public List<InspectionFindings.Finding> findings() {
        return findings;
    }

    public Verdict verdict() {
        if (view.nodes().isEmpty()) {
            return Verdict.UNREACHABLE;
        } else if (windows.all().isEmpty()
                && all.stream().flatMap(host -> host.gaps().stream()).anyMatch(HostReading.Gap::isServiceDown)) {
            return Verdict.NO_CLUSTER;
        }
        return findings.stream()
                .findFirst()
                .map(worst -> switch (worst.level()) {
                    case CRITICAL, WARNING -> Verdict.DEGRADED;
                    case NOT_CHECKED -> Verdict.INCOMPLETE;
                    case ADVICE -> Verdict.HEALTHY;
                })
                .orElse(Verdict.HEALTHY);
    }

    /** Returns the hosts by name, also those that were not read. */
    public List<Host> hosts() {
        return Stream.concat(
                        read.readings().entrySet().stream().map(host -> judged(host.getKey(), host.getValue())),
                        all.stream().filter(host -> !host.has(Part.HOST)).map(this::unread))
                .sorted(Comparator.comparing(Host::name, NameOrder::compare))
                .toList();
    }

    /** Returns whether a VM could migrate live from its host to another. */
    public Answer liveMove(String host, String vm, String target) {
        Optional<NodeView> from = view.node(NodeId.ofComputer(host));
        Optional<NodeView> to = view.node(NodeId.ofComputer(target));
        if (from.isEmpty() || to.isEmpty()) {
            return Answer.unless(false, (from.isEmpty() ? host : target) + " was not read");
        }
        MoveVerdict verdict = new LiveMoves(view, windows).live(from.get(), VmId.of(vm), to.get());
        return new Answer(
                verdict.grade(),
                verdict.causes().values().stream().map(MoveAnswer::why).toList(),
                verdict.causes().keySet());
    }

    private Host unread(HostReading host) {
        String computer = host.name().split("[.:]", 2)[0];
        Optional<WindowsNodeState> state = windows.all().stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .filter(node -> node.name().equalsIgnoreCase(computer))
                .map(WindowsCluster.Node::state)
                .findFirst();
        Answer unknown = Answer.unless(false, "it was not read");
        return new Host(
                host.name(),
                state,
                unknown,
                unknown,
                state.map(_ -> unknown),
                OptionalLong.empty(),
                OptionalLong.empty());
    }

    private Host judged(NodeId id, HostReading host) {
        NodeView node = view.node(id).orElseThrow();
        Answer known = Answer.unless(host.has(Part.VMS), "its VMs were not read");
        OptionalLong running = host.has(Part.VMS)
                ? OptionalLong.of(
                        host.guests().stream().filter(GuestReport::isInMemory).count())
                : OptionalLong.empty();
        if (!host.has(Part.WINDOWS_CLUSTER)) {
            Answer unknown = Answer.unless(false, "its Windows cluster does not answer it");
            return new Host(
                    id.value(),
                    windows.stateOf(node),
                    unknown,
                    unknown,
                    Optional.of(unknown),
                    running,
                    OptionalLong.empty());
        }
        Answer ofVms = OtherVms.outside(view, id).isEmpty()
                ? known
                : new Answer(Grade.NO, List.of("a reboot would stop " + Summaries.names(OtherVms.outside(view, id))));
        Optional<WindowsCluster> cluster = windows.of(node).filter(_ -> WindowsClusters.isMember(node));
        if (cluster.isEmpty()) {
            return new Host(
                    id.value(), Optional.empty(), ofVms, Answer.YES, Optional.empty(), running, OptionalLong.empty());
        }
        Clearance clearance = windows.clearance(node).orElseThrow();
        OptionalLong free = freeElsewhere(cluster.get(), node);
        boolean areRolesKnown =
                clearance.roles().stream().noneMatch(fit -> fit.memoryBytes() == 0 && fit.is(ConcernKind.ROLE_UNKNOWN));
        long needed = clearance.roles().stream().mapToLong(RoleFit::memoryBytes).sum();
        Answer drain = Answer.of(clearance.canBeEmptied(), clearance.roles())
                .with(
                        MoveCondition.PAUSE,
                        !clearance.onDrain(ConcernKind.Effect.BLOCKS).isEmpty())
                .with(MoveCondition.SAVED_MOVE, !clearance.stoppedByDrain().isEmpty());
        return new Host(
                id.value(),
                windows.stateOf(node),
                drain.and(ofVms),
                Answer.of(clearance.mayGoDown(), List.of()),
                Optional.of(Answer.of(clearance.allFailOver(), clearance.failovers())),
                running,
                free.stream()
                        .filter(_ -> areRolesKnown)
                        .map(bytes -> bytes - needed)
                        .findFirst());
    }

    /** Returns the free bytes of the other nodes that take roles, if all of them have told. */
    private OptionalLong freeElsewhere(WindowsCluster cluster, NodeView node) {
        long free = 0;
        for (WindowsCluster.Node other : cluster.nodes()) {
            if (other.state() == WindowsNodeState.UP && !other.name().equalsIgnoreCase(WindowsClusters.nameOf(node))) {
                Optional<NodeView> host = windows.host(other.name())
                        .filter(known -> Objects.requireNonNull(read.readings().get(known.id()))
                                .has(Part.MEMORY));
                if (host.isEmpty()) {
                    return OptionalLong.empty();
                }
                free += host.get().report().orElseThrow().resources().memoryAvailable();
            }
        }
        return OptionalLong.of(free);
    }
}
