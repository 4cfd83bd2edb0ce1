package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.OtherVms;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.engine.placement.MoveAnswer;
import io.drover.engine.placement.MoveVerdict;
import io.drover.engine.windows.Clearance;
import io.drover.engine.windows.RoleFit;
import io.drover.model.Finding;
import io.drover.model.Grade;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.inspection.Acceptances;
import io.drover.model.inspection.EstateFinding;
import io.drover.model.inspection.EstateReport;
import io.drover.model.inspection.GradedAnswer;
import io.drover.model.inspection.InspectionReport;
import io.drover.model.inspection.JudgedHost;
import io.drover.model.report.GuestReport;
import io.drover.model.report.HostReading;
import io.drover.model.report.HostReading.Part;
import io.drover.model.text.NameOrder;
import io.drover.model.text.Summaries;
import io.drover.model.vm.MoveCondition;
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
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges hosts that were read once, without agents. It has no rule of its own: it builds the view that a coordinator would
 * have of them, and asks what the status and {@link Validation} ask. Pure.
 */
public final class Inspection {
    static final GradedAnswer WITHOUT_CLUSTER = notChecked("its Windows cluster does not answer it");
    private static final Comparator<JudgedHost> BY_NAME = Comparator.comparing(JudgedHost::name, NameOrder::compare);

    private final List<HostReading> all;
    private final ReadHosts read;
    private final ClusterView view;
    private final WindowsClusters windows;
    private final Set<String> namesakes;
    private final OwnNames names;

    /** Judges hosts together. Takes the bytes of each host's memory that an agent would never give to VMs. */
    public Inspection(List<HostReading> hosts, long memoryReserve, Instant now) {
        this(hosts, namesakes(hosts, HostGroups.neighbourhoods(hosts)), memoryReserve, now);
    }

    private Inspection(List<HostReading> hosts, Set<String> namesakes, long memoryReserve, Instant now) {
        all = List.copyOf(hosts);
        this.namesakes = namesakes;
        read = new ReadHosts(hosts, namesakes, memoryReserve, now);
        view = read.view(Map.of());
        windows = new WindowsClusters(view);
        names = new OwnNames(read.readings());
    }

    /** Returns one inspection for each of the hosts' {@linkplain HostGroups#neighbourhoods neighbourhoods}. */
    public static List<Inspection> apart(List<HostReading> hosts, long memoryReserve, Instant now) {
        List<List<HostReading>> groups = HostGroups.neighbourhoods(hosts);
        Set<String> namesakes = namesakes(hosts, groups);
        return groups.stream()
                .map(group -> new Inspection(group, namesakes, memoryReserve, now))
                .toList();
    }

    /** Returns the names that two computers have, or two Windows clusters. */
    private static Set<String> namesakes(List<HostReading> hosts, List<List<HostReading>> groups) {
        Stream<String> computers =
                hosts.stream().filter(host -> host.has(Part.HOST)).map(HostGroups::computerOf);
        Stream<String> clusters = groups.stream()
                .flatMap(group -> group.stream()
                        .flatMap(host -> host.windows().stream())
                        .map(windows -> windows.cluster().name())
                        .distinct());
        Set<String> seen = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        Set<String> twice = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        Stream.concat(computers, clusters).filter(name -> !seen.add(name)).forEachOrdered(twice::add);
        return twice;
    }

    /** Returns the report of some inspections of the same moment: their clusters first, then pairs, then lone hosts. */
    public static InspectionReport report(List<Inspection> inspections, Acceptances acceptances) {
        List<EstateReport> estates = inspections.stream()
                .flatMap(each -> each.estates().stream().map(estate -> each.report(estate, acceptances)))
                .sorted(Comparator.comparing(EstateReport::kind).thenComparing(EstateReport::name, NameOrder::compare))
                .toList();
        return new InspectionReport(inspections.getFirst().view.now(), estates, acceptances);
    }

    public ClusterView view() {
        return view;
    }

    /** Returns the name that the estate of one of its Windows clusters has. */
    public String estateOf(String cluster) {
        return namesakes.contains(cluster)
                ? all.stream()
                        .filter(host -> host.windows()
                                .filter(its -> its.cluster().name().equals(cluster))
                                .isPresent())
                        .map(host -> cluster + HostGroups.domainOf(host.name()))
                        .findFirst()
                        .orElse(cluster)
                : cluster;
    }

    /** Returns the hosts by name, also those that were not read. */
    public List<JudgedHost> hosts() {
        return estates().stream().flatMap(this::hosts).sorted(BY_NAME).toList();
    }

    private List<EstateHosts> estates() {
        return EstateHosts.among(all, read, windows);
    }

    private Stream<JudgedHost> hosts(EstateHosts estate) {
        return Stream.concat(
                        estate.read().entrySet().stream().map(host -> judged(host.getKey(), host.getValue())),
                        estate.unread().stream().map(this::unread))
                .sorted(BY_NAME);
    }

    private EstateReport report(EstateHosts estate, Acceptances acceptances) {
        List<JudgedHost> hosts = hosts(estate).toList();
        List<EstateFinding> findings = new InspectionFindings(read, view, windows, names, acceptances).of(estate);
        InspectedVms vms = new InspectedVms(view, windows, names);
        return new EstateReport(
                estate.kind(),
                estate.cluster()
                        .map(cluster -> estateOf(cluster.name()))
                        .orElseGet(() -> Summaries.all(
                                hosts.stream().map(JudgedHost::name).toList())),
                estate.verdict(findings),
                hosts,
                findings,
                estate.checks(findings, windows),
                estate.read().entrySet().stream()
                        .flatMap(host -> vms.on(host.getKey(), host.getValue()).stream())
                        .toList());
    }

    /** Returns whether a VM could migrate live from its host to another. */
    public GradedAnswer liveMove(String host, String vm, String target) {
        Optional<NodeView> from = view.node(NodeId.ofComputer(host));
        Optional<NodeView> to = view.node(NodeId.ofComputer(target));
        if (from.isEmpty() || to.isEmpty()) {
            return notChecked((from.isEmpty() ? host : target) + " was not read");
        }
        return answer(new LiveMoves(view, windows).live(from.get(), VmId.of(vm), to.get()));
    }

    private static GradedAnswer notChecked(String why) {
        return GradedAnswer.of(Grade.NOT_CHECKED, why);
    }

    /** Takes the roles that the ruling is about. */
    private GradedAnswer answer(Ruling ruling, List<RoleFit> roles) {
        Set<String> parts = ruling.reasons().stream().map(Finding::subject).collect(Collectors.toSet());
        Set<MoveCondition> causes = EnumSet.noneOf(MoveCondition.class);
        roles.stream()
                .filter(fit -> parts.contains(PartLabels.role(fit.role().group())))
                .forEach(fit -> causes.addAll(fit.causes().keySet()));
        return names.in(new GradedAnswer(
                ruling.grade(),
                ruling.reasons().stream().map(InspectionFindings::why).toList(),
                causes));
    }

    static GradedAnswer answer(MoveVerdict verdict) {
        return new GradedAnswer(
                verdict.grade(),
                verdict.causes().values().stream().map(MoveAnswer::why).toList(),
                verdict.causes().keySet());
    }

    private JudgedHost unread(HostReading host) {
        String computer = HostGroups.computerOf(host);
        Optional<WindowsNodeState> state = windows.all().stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .filter(node -> node.name().equalsIgnoreCase(computer))
                .map(WindowsCluster.Node::state)
                .findFirst();
        GradedAnswer unknown = notChecked("it was not read");
        return new JudgedHost(
                host.name(),
                state,
                unknown,
                unknown,
                state.map(_ -> unknown),
                OptionalLong.empty(),
                OptionalLong.empty(),
                host.patches());
    }

    private JudgedHost judged(NodeId id, HostReading host) {
        NodeView node = view.node(id).orElseThrow();
        GradedAnswer known = host.has(Part.VMS) ? GradedAnswer.YES : notChecked("its VMs were not read");
        OptionalLong running = host.has(Part.VMS)
                ? OptionalLong.of(
                        host.guests().stream().filter(GuestReport::isInMemory).count())
                : OptionalLong.empty();
        if (!host.has(Part.WINDOWS_CLUSTER)) {
            GradedAnswer unknown = WITHOUT_CLUSTER;
            return new JudgedHost(
                    names.of(id),
                    windows.stateOf(node),
                    unknown,
                    unknown,
                    Optional.of(unknown),
                    running,
                    OptionalLong.empty(),
                    host.patches());
        }
        GradedAnswer ofVms = OtherVms.outside(view, id).isEmpty()
                ? known
                : GradedAnswer.of(
                        Grade.NO, names.in("a reboot would stop " + Summaries.names(OtherVms.outside(view, id))));
        Optional<WindowsCluster> cluster = windows.of(node).filter(_ -> WindowsClusters.isMember(node));
        if (cluster.isEmpty()) {
            return new JudgedHost(
                    names.of(id),
                    Optional.empty(),
                    ofVms,
                    GradedAnswer.YES,
                    Optional.empty(),
                    running,
                    OptionalLong.empty(),
                    host.patches());
        }
        Clearance clearance = windows.clearance(node).orElseThrow();
        OptionalLong free = freeElsewhere(cluster.get(), node);
        boolean areRolesKnown =
                clearance.roles().stream().noneMatch(fit -> fit.memoryBytes() == 0 && fit.is(ConcernKind.ROLE_UNKNOWN));
        long needed = clearance.roles().stream().mapToLong(RoleFit::memoryBytes).sum();
        GradedAnswer drain = answer(clearance.canBeEmptied(), clearance.roles())
                .with(
                        MoveCondition.PAUSE,
                        !clearance.onDrain(Finding.Effect.BLOCKS).isEmpty())
                .with(MoveCondition.SAVED_MOVE, !clearance.stoppedByDrain().isEmpty());
        return new JudgedHost(
                names.of(id),
                windows.stateOf(node),
                drain.and(ofVms),
                answer(clearance.mayGoDown(), List.of()),
                Optional.of(answer(clearance.allFailOver(), clearance.failovers())),
                running,
                free.stream()
                        .filter(_ -> areRolesKnown)
                        .map(bytes -> bytes - needed)
                        .findFirst(),
                host.patches());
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
