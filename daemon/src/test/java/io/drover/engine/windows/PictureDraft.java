package io.drover.engine.windows;

import io.drover.engine.placement.Host;
import io.drover.engine.placement.HostBuilder;
import io.drover.engine.placement.SoundHosts;
import io.drover.model.VmId;
import io.drover.model.settings.IgnoredSignals;
import io.drover.model.settings.Signal;
import io.drover.model.windows.DrainMove;
import io.drover.model.windows.GroupDisks;
import io.drover.model.windows.ObservedPart;
import io.drover.model.windows.PartState;
import io.drover.model.windows.RoleFacts;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.SignalReading;
import io.drover.model.windows.SignalReport;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsNodeState;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the picture of a Windows cluster named CL, which is sound until told otherwise. Each node has 64 GiB free. */
public final class PictureDraft {
    private final Map<String, WindowsNodeState> nodes = new TreeMap<>();
    private final List<WindowsCluster.Role> roles = new ArrayList<>();
    private final List<ObservedPart> parts = new ArrayList<>();
    private final Map<Signal, String> troubles = new EnumMap<>(Signal.class);
    private final Set<String> withoutAgent = new HashSet<>();
    private SignalReport.Course course = SignalReport.Course.CHANGING;
    private IgnoredSignals ignored = IgnoredSignals.NONE;
    private DrainMove drainMove = DrainMove.LIVE;

    public PictureDraft(String... names) {
        Stream.of(names).forEach(name -> nodes.put(name, WindowsNodeState.UP));
    }

    /** A paused node counts as paused by Drover. */
    public PictureDraft node(String name, WindowsNodeState state) {
        nodes.put(name, state);
        return this;
    }

    public PictureDraft withoutAgent(String node) {
        withoutAgent.add(node);
        return this;
    }

    public PictureDraft role(String name, String owner, long memoryBytes, String... possibleOwners) {
        roles.add(new WindowsCluster.Role(name, name, owner, RoleState.ONLINE));
        return with(ObservedPart.of(PartState.ROLE_OWNERS, name, possibleOwners).withBytes(memoryBytes, 0));
    }

    public PictureDraft with(PartState state, String name) {
        return with(ObservedPart.of(state, name));
    }

    /** Adds or replaces a part, whose state has lasted. */
    public PictureDraft with(ObservedPart part) {
        parts.removeIf(known -> known.state() == part.state() && known.name().equals(part.name()));
        parts.add(part);
        return this;
    }

    public PictureDraft course(SignalReport.Course ofAllSignals) {
        course = ofAllSignals;
        return this;
    }

    public PictureDraft unreadable(Signal signal, String trouble) {
        troubles.put(signal, trouble);
        return this;
    }

    public PictureDraft drainMove(DrainMove ofAllRoles) {
        drainMove = ofAllRoles;
        return this;
    }

    public PictureDraft ignoring(Signal signal) {
        ignored = new IgnoredSignals(Set.of(signal));
        return this;
    }

    /** Returns what each agent has read. */
    public List<SignalReport> reports() {
        return Stream.of(Signal.values()).map(this::report).toList();
    }

    private SignalReport report(Signal signal) {
        String trouble = troubles.getOrDefault(signal, "");
        List<ObservedPart> found = parts.stream()
                .filter(part -> part.state().signal() == signal && trouble.isEmpty())
                .toList();
        Set<PartState> lasting = found.stream().map(ObservedPart::state).collect(Collectors.toSet());
        Map<String, RoleFacts> facts = found.stream()
                .filter(part -> part.state() == PartState.ROLE_OWNERS)
                .collect(Collectors.toMap(
                        ObservedPart::name, _ -> new RoleFacts(drainMove, Optional.of(GroupDisks.NONE), "")));
        return new SignalReport(new SignalReading(signal, found, trouble).withRoles(facts), "", lasting, course);
    }

    public WindowsPicture picture() {
        List<WindowsCluster.Node> states = nodes.entrySet().stream()
                .map(node -> new WindowsCluster.Node(node.getKey(), node.getValue()))
                .toList();
        return new WindowsPicture(
                new WindowsCluster("", "CL", states, roles, List.of(), List.of(), ""),
                states.stream()
                        .filter(node -> !node.state().isOut() && !withoutAgent.contains(node.name()))
                        .map(node -> member(node.name()))
                        .toList(),
                List.copyOf(nodes.keySet()),
                ignored);
    }

    private WindowsPicture.Member member(String node) {
        List<VmId> own = roles.stream()
                .filter(role -> role.owner().equals(node))
                .map(WindowsCluster.Role::vm)
                .toList();
        Host host = HostBuilder.builder(Host.unread(node))
                .memoryTotal(64L << 30)
                .memoryFree(64L << 30)
                .cpusPerVm(16)
                .abilities(
                        SoundHosts.abilities(node, own.stream().map(VmId::value).toList()))
                .build();
        return new WindowsPicture.Member(
                node,
                host,
                vm -> Optional.of(SoundHosts.guest(vm)).filter(_ -> own.contains(vm)),
                reports(),
                List.of());
    }
}
