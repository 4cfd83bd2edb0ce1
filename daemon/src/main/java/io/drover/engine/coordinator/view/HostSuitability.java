package io.drover.engine.coordinator.view;

import io.drover.engine.placement.Host;
import io.drover.engine.placement.MoveAnswer;
import io.drover.engine.placement.MoveQuestion;
import io.drover.engine.placement.MoveRule;
import io.drover.model.NodeId;
import io.drover.model.problem.Obstacle;
import io.drover.model.report.NodeReport;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks whether hosts have the switches, storage, keys and devices that a VM needs. Ignores capacity. Pure. */
public final class HostSuitability {
    private HostSuitability() {}

    /** Returns why none of the other hosts could start a VM. Hosts that are away, or yet to come, may be able to. */
    public static Optional<String> noOtherHost(ClusterView view, VmSpec vm, NodeId own) {
        List<String> lacks = new ArrayList<>();
        for (NodeView node : view.nodes().values()) {
            if (!node.id().equals(own) && !node.record().witness()) {
                Optional<String> lack = node.report().flatMap(report -> lack(report, vm));
                if (lack.isEmpty()) {
                    return Optional.empty();
                }
                lacks.add(node.id() + " " + lack.get());
            }
        }
        return lacks.stream().findFirst().map(first -> "no other host could start it: " + first);
    }

    /** Returns the first thing that a host is known to lack for a VM's start, worded to follow its name. */
    public static Optional<String> lack(NodeReport host, VmSpec vm) {
        return MoveRule.refusal(MoveQuestion.ofRecord(onAnyHost(vm.atRest())), Host.of(host))
                .map(Obstacle::why);
    }

    /** Returns false if a host is known to lack something that a VM, as its record describes it, needs for a start. */
    public static boolean mayStart(NodeView host, VmSpec vm) {
        return host.report()
                .flatMap(report -> MoveRule.refusal(MoveQuestion.ofRecord(vm), Host.of(report)))
                .isEmpty();
    }

    /** Judges a host for the failover of a VM from its owner. */
    public static MoveAnswer forFailover(VmSpec vm, NodeView owner, NodeView host) {
        return MoveRule.suitability(question(vm.atRest(), MoveKind.RESTART, owner), of(host))
                .worst();
    }

    /** Returns the question whether Drover can move a VM away from its owner. */
    public static MoveQuestion question(VmSpec vm, MoveKind kind, NodeView owner) {
        MoveQuestion.Source source = MoveQuestion.Source.of(owner.id(), owner.abilities(), owner.guest(vm.id()));
        return new MoveQuestion(vm, kind, MoveQuestion.Standalone.DROVER, Optional.of(source));
    }

    private static Host of(NodeView host) {
        return host.report().map(Host::of).orElseGet(() -> Host.unread(host.id().value()));
    }

    private static VmSpec onAnyHost(VmSpec vm) {
        return vm.withOwners(vm.preferredOwners(), List.of());
    }
}
