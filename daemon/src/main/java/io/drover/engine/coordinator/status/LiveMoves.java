package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.engine.placement.Host;
import io.drover.engine.placement.MoveQuestion;
import io.drover.engine.placement.MoveRule;
import io.drover.engine.placement.MoveVerdict;
import io.drover.engine.windows.RoleQuestions;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.report.GuestReport;
import io.drover.model.text.Summaries;
import io.drover.model.vm.MoveKind;
import io.drover.model.windows.WindowsCluster;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Asks {@link MoveRule} where roles and unclustered VMs could migrate live. Pure. */
final class LiveMoves {

    private final ClusterView view;
    private final WindowsClusters windows;

    LiveMoves(ClusterView view, WindowsClusters windows) {
        this.view = view;
        this.windows = windows;
    }

    /** Judges a role as its Windows cluster would move it, and any other VM as a person would, without its files. */
    MoveVerdict live(NodeView source, VmId vm, NodeView target) {
        Optional<WindowsCluster.Role> role = windows.rolesOn(source).stream()
                .filter(own -> own.vm().equals(vm))
                .findFirst();
        if (role.isPresent()) {
            RoleQuestions questions =
                    windows.picture(windows.of(source).orElseThrow()).questions();
            return MoveRule.judge(
                    questions.of(role.get(), MoveKind.LIVE), questions.host(WindowsClusters.nameOf(target)));
        }
        return byPerson(source, vm, source.guest(vm).map(GuestReport::memory).orElse(0L), MoveKind.LIVE, target);
    }

    /** Judges a VM that is no role, and needs this many bytes of memory. */
    MoveVerdict byPerson(NodeView source, VmId vm, long memory, MoveKind kind, NodeView target) {
        MoveQuestion move = MoveQuestion.ofReadings(
                vm,
                memory,
                kind,
                areInOneCluster(source, target)
                        ? MoveQuestion.Standalone.PERSON_BETWEEN_NODES
                        : MoveQuestion.Standalone.PERSON,
                MoveQuestion.Source.of(source.id(), source.abilities(), source.guest(vm)));
        return MoveRule.judge(move, Host.of(target.report().orElseThrow()));
    }

    private boolean areInOneCluster(NodeView one, NodeView other) {
        return WindowsClusters.isMember(one)
                && WindowsClusters.isMember(other)
                && windows.of(one).equals(windows.of(other));
    }

    /** Says of some VMs that are no roles which host could take each, or why the best cannot; empty without other hosts. */
    Optional<String> ofUnclustered(NodeView source, List<VmId> vms) {
        List<NodeView> others = view.nodes().values().stream()
                .filter(host -> !host.id().equals(source.id()))
                .toList();
        return Optional.of(vms.stream()
                        .filter(_ -> !others.isEmpty())
                        .limit(Summaries.NAMES_LISTED)
                        .map(vm -> prospect(source, vm, others))
                        .collect(Collectors.joining("; ")))
                .filter(text -> !text.isEmpty());
    }

    private String prospect(NodeView source, VmId vm, List<NodeView> others) {
        Map.Entry<NodeId, MoveVerdict> best = others.stream()
                .map(host -> Map.entry(host.id(), live(source, vm, host)))
                .min(Map.Entry.comparingByValue(Comparator.comparing(MoveVerdict::grade)))
                .orElseThrow();
        String why = best.getValue().worst().why();
        return switch (best.getValue().grade()) {
            case YES -> vm + " could migrate live to " + best.getKey();
            case NOT_CHECKED -> "whether " + vm + " could migrate live is not checked, because " + why;
            case NO -> vm + " cannot migrate live as it is, because " + why;
        };
    }
}
