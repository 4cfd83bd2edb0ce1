package io.drover.engine.windows;

import io.drover.engine.placement.Host;
import io.drover.model.VmId;
import io.drover.model.report.GuestReport;
import io.drover.model.settings.IgnoredSignals;
import io.drover.model.settings.Signal;
import io.drover.model.windows.MountPaths;
import io.drover.model.windows.ObservedPart;
import io.drover.model.windows.PartState;
import io.drover.model.windows.RoleFacts;
import io.drover.model.windows.SignalReport;
import io.drover.model.windows.VolumeState;
import io.drover.model.windows.WindowsCluster;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All that is known of one Windows failover cluster. Of its members' readings, the worst counts. Not thread-safe.
 */
public final class WindowsPicture {
    private final WindowsCluster cluster;
    private final List<Member> members;
    private final List<String> pausedByDrover;
    private final IgnoredSignals ignored;
    private final Map<Signal, List<ObservedPart>> parts = new EnumMap<>(Signal.class);
    private final Map<String, Clearance> clearances = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private @Nullable RoleQuestions questions;

    /**
     * What one node has read, and what it offers to roles.
     *
     * @param volumes the Cluster Shared Volumes, as this node finds them
     */
    public record Member(
            String node,
            Host host,
            Function<VmId, Optional<GuestReport>> guests,
            List<SignalReport> signals,
            List<WindowsCluster.Volume> volumes) {
        public Member {
            signals = List.copyOf(signals);
            volumes = List.copyOf(volumes);
        }
    }

    /**
     * Merges the readings.
     *
     * @param cluster has the roles of all its nodes
     * @param members the nodes that take part in it and answer
     * @param pausedByDrover the nodes whose pause Drover has asked for
     */
    public WindowsPicture(
            WindowsCluster cluster, List<Member> members, List<String> pausedByDrover, IgnoredSignals ignored) {
        this.cluster = cluster;
        this.members = List.copyOf(members);
        this.pausedByDrover = List.copyOf(pausedByDrover);
        this.ignored = ignored;
        for (Signal signal : Signal.values()) {
            parts.put(signal, merged(signal));
        }
    }

    public WindowsCluster cluster() {
        return cluster;
    }

    Clearance clearance(String node) {
        return clearances.computeIfAbsent(node, _ -> new Clearance(this, node));
    }

    public RoleQuestions questions() {
        if (questions == null) {
            questions = new RoleQuestions(this);
        }
        return questions;
    }

    public List<Member> members() {
        return members;
    }

    public List<String> pausedByDrover() {
        return pausedByDrover;
    }

    public IgnoredSignals ignored() {
        return ignored;
    }

    /** Returns the parts that any member has found, each once for each of its states. */
    public List<ObservedPart> parts(Signal signal) {
        return parts.getOrDefault(signal, List.of());
    }

    private List<ObservedPart> merged(Signal signal) {
        Map<List<Object>, ObservedPart> found = new LinkedHashMap<>();
        reports(signal)
                .flatMap(report -> report.reading().parts().stream())
                .forEach(part -> found.merge(
                        List.of(part.state(), part.name()),
                        part,
                        BinaryOperator.maxBy(Comparator.comparingLong(ObservedPart::usedBytes))));
        return List.copyOf(found.values());
    }

    /** Returns the parts that any member has found in a state. */
    public List<ObservedPart> parts(PartState state) {
        return parts(state.signal()).stream()
                .filter(part -> part.state() == state)
                .toList();
    }

    /** Returns the facts of a role. A role that has just arrived is known only from the node that it has left. */
    public RoleFacts factsOf(WindowsCluster.Role role) {
        return Stream.concat(member(role.owner()).stream(), members.stream())
                .flatMap(member -> member.signals().stream())
                .filter(report -> !ignored.has(report.signal()))
                .flatMap(report -> Stream.ofNullable(report.reading().roles().get(role.group())))
                .findFirst()
                .orElse(RoleFacts.UNREAD);
    }

    /**
     * Returns the Cluster Shared Volume that holds a file, in the state that one node reports; empty for a file that is
     * elsewhere. A volume that the node has not listed is unknown, because a failed reading lists none.
     */
    public Optional<WindowsCluster.Volume> volumeOn(String node, String file) {
        return holding(member(node).map(Member::volumes).orElse(List.of()), file)
                .or(() -> holding(cluster.volumes(), file)
                        .map(WindowsCluster.Volume::name)
                        .or(() -> MountPaths.sharedVolumeOf(file))
                        .map(name -> new WindowsCluster.Volume(name, VolumeState.UNKNOWN)));
    }

    private static Optional<WindowsCluster.Volume> holding(List<WindowsCluster.Volume> volumes, String file) {
        return volumes.stream()
                .filter(volume -> MountPaths.contains(volume.name(), file))
                .findFirst();
    }

    public boolean has(PartState state) {
        return !parts(state).isEmpty();
    }

    public boolean hasSpacesDirect() {
        return has(PartState.SPACES_DIRECT) || has(PartState.SPACES_DIRECT_BEFORE_2022);
    }

    /** Returns why a signal is unknown; empty if a member has read all of it, or if it is ignored. */
    public Optional<String> trouble(Signal signal) {
        if (ignored.has(signal)
                || reports(signal).anyMatch(report -> report.reading().isComplete())) {
            return Optional.empty();
        }
        return reports(signal)
                .map(report -> report.reading().trouble())
                .findFirst()
                .or(() -> Optional.of("no agent has read it yet"));
    }

    /** Returns whether a signal is ignored, or has a reading that began at this {@linkplain ReadingOrder occasion}. */
    public boolean isRead(Signal signal, String occasion) {
        return ignored.has(signal)
                || reports(signal).anyMatch(report -> report.occasion().equals(occasion));
    }

    /** Returns the same for the readings of one node. */
    public boolean hasRead(String node, Signal signal, String occasion) {
        return ignored.has(signal)
                || member(node).stream()
                        .flatMap(member -> member.signals().stream())
                        .anyMatch(report ->
                                report.signal() == signal && report.occasion().equals(occasion));
    }

    /** Returns the picture in which earlier readings still show faults, but no longer that all is well. */
    public WindowsPicture at(String occasion) {
        List<Member> current = members.stream()
                .map(member -> new Member(
                        member.node(),
                        member.host(),
                        member.guests(),
                        member.signals().stream()
                                .map(report -> report.at(occasion))
                                .toList(),
                        member.volumes()))
                .toList();
        return new WindowsPicture(cluster, current, pausedByDrover, ignored);
    }

    /** Returns whether no repair can still be about to begin, because the storage has been whole for a while. */
    public boolean isSettled() {
        return !hasSpacesDirect() || courses(Signal.STORAGE).anyMatch(SignalReport.Course.SETTLED::equals);
    }

    Stream<SignalReport.Course> courses(Signal signal) {
        return reports(signal).map(SignalReport::course);
    }

    boolean isLasting(PartState state) {
        return reports(state.signal()).anyMatch(report -> report.lasting().contains(state));
    }

    Optional<Member> member(String node) {
        return members.stream()
                .filter(each -> each.node().equalsIgnoreCase(node))
                .findFirst();
    }

    Stream<SignalReport> reports(Signal signal) {
        return members.stream()
                .flatMap(member -> member.signals().stream())
                .filter(report -> report.signal() == signal && !ignored.has(signal));
    }
}
