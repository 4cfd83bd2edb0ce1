package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.engine.placement.MoveQuestion;
import io.drover.engine.placement.MoveRule;
import io.drover.engine.placement.MoveVerdict;
import io.drover.engine.windows.RoleQuestions;
import io.drover.model.Grade;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.inspection.GradedAnswer;
import io.drover.model.inspection.JudgedVm;
import io.drover.model.report.GuestReport;
import io.drover.model.report.HostReading;
import io.drover.model.report.HostReading.Part;
import io.drover.model.report.HostedVm;
import io.drover.model.report.MoveFacts;
import io.drover.model.text.NameOrder;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Vitals;
import io.drover.model.windows.WindowsCluster;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Lists the VMs of an inspected host, and asks {@link MoveRule} which hosts could take each. Pure. */
record InspectedVms(ClusterView view, WindowsClusters windows, OwnNames names) {
    /** Returns them by name. A replica that is off is part of its primary's entry. */
    List<JudgedVm> on(NodeId id, HostReading host) {
        NodeView node = view.node(id).orElseThrow();
        Map<String, HostedVm> surveyed = new HashMap<>();
        host.surveyed().forEach(vm -> surveyed.put(vm.hypervisorId(), vm));
        Map<VmId, WindowsCluster.Role> roles = new HashMap<>();
        windows.rolesOn(node).forEach(role -> roles.put(role.vm(), role));
        return host.guests().stream()
                .flatMap(guest -> {
                    Optional<HostedVm> vm = Optional.ofNullable(surveyed.get(guest.identifier()));
                    return vm.filter(HostedVm::isReplica).isPresent() && !guest.isInMemory()
                            ? Stream.empty()
                            : Stream.of(judged(node, host, guest, vm, Optional.ofNullable(roles.get(guest.vm()))));
                })
                .sorted(Comparator.comparing(JudgedVm::name, NameOrder::compare))
                .toList();
    }

    private JudgedVm judged(
            NodeView node,
            HostReading host,
            GuestReport guest,
            Optional<HostedVm> vm,
            Optional<WindowsCluster.Role> role) {
        long memory = vm.map(HostedVm::memory).orElse(guest.memory());
        List<DiskSpec> disks = vm.map(HostedVm::disks).orElse(List.of());
        Map<String, MoveVerdict> verdicts = host.has(Part.WINDOWS_CLUSTER)
                ? role.map(its -> ofRole(node, its)).orElseGet(() -> ofOther(node, guest, memory))
                : Map.of();
        GradedAnswer move = verdicts.values().stream()
                .min(Comparator.comparing(MoveVerdict::grade))
                .map(Inspection::answer)
                .orElseGet(() -> host.has(Part.WINDOWS_CLUSTER)
                        ? GradedAnswer.of(Grade.NOT_CHECKED, "no other host was read")
                        : Inspection.WITHOUT_CLUSTER);
        return new JudgedVm(
                names.of(guest.vm()),
                names.of(node.id()),
                guest.state(),
                memory,
                vm.map(HostedVm::cpus).orElse(0),
                disks.size(),
                disks.stream().allMatch(disk -> disk.size() > 0)
                        ? disks.stream().mapToLong(DiskSpec::size).sum()
                        : 0,
                role.map(WindowsCluster.Role::state),
                Optional.ofNullable(host.abilities().replications().get(guest.identifier()))
                        .map(copy -> new JudgedVm.Replica(copy.peer(), copy.age())),
                notes(host, guest, vm),
                verdicts.entrySet().stream()
                        .filter(target -> target.getValue().grade() == Grade.YES)
                        .map(Map.Entry::getKey)
                        .sorted(NameOrder::compare)
                        .toList(),
                names.in(move));
    }

    private static List<String> notes(HostReading host, GuestReport guest, Optional<HostedVm> vm) {
        List<String> notes = new ArrayList<>(vm.map(HostedVm::devices).orElse(List.of()));
        MoveFacts.Vm facts = host.abilities().moveFacts().vms().get(guest.identifier());
        if (facts != null && !facts.localImages().isEmpty()) {
            notes.add("local DVD image");
        }
        if (host.abilities()
                .failover()
                .storage()
                .oldestCheckpoints()
                .containsKey(guest.vm().value())) {
            notes.add("checkpoint");
        }
        if (guest.state() == GuestState.RUNNING && guest.vitals() != Vitals.BEATING) {
            notes.add("no heartbeat seen");
        }
        return notes;
    }

    /** Judges a role for each other node, as a drain would move it. */
    private Map<String, MoveVerdict> ofRole(NodeView node, WindowsCluster.Role role) {
        WindowsCluster cluster = windows.of(node).orElseThrow();
        RoleQuestions questions = windows.picture(cluster).questions();
        MoveQuestion move = role.state().isAtRest() ? questions.of(role, MoveKind.RESTART) : questions.inDrain(role);
        Map<String, MoveVerdict> verdicts = new TreeMap<>();
        cluster.nodes().stream()
                .map(WindowsCluster.Node::name)
                .filter(other -> !other.equalsIgnoreCase(role.owner()))
                .forEach(other ->
                        verdicts.put(other.toLowerCase(Locale.ROOT), MoveRule.judge(move, questions.host(other))));
        return verdicts;
    }

    /** Judges any other VM for each other host, as a person would move it without its files. */
    private Map<String, MoveVerdict> ofOther(NodeView node, GuestReport guest, long memory) {
        LiveMoves moves = new LiveMoves(view, windows);
        MoveKind kind = guest.isInMemory()
                ? MoveKind.LIVE
                : guest.state() == GuestState.SAVED ? MoveKind.QUICK : MoveKind.RESTART;
        Map<String, MoveVerdict> verdicts = new TreeMap<>();
        view.nodes().values().stream()
                .filter(other -> !other.id().equals(node.id()))
                .forEach(other ->
                        verdicts.put(names.of(other.id()), moves.byPerson(node, guest.vm(), memory, kind, other)));
        return verdicts;
    }
}
