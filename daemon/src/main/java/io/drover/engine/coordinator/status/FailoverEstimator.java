package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.status.StartSchedule.StartJob;
import io.drover.engine.coordinator.status.StartSchedule.StartTurn;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.FailoverAdviceKind;
import io.drover.model.problem.UnknownWait;
import io.drover.model.settings.ReadySign;
import io.drover.model.vm.Need;
import io.drover.model.vm.Shares;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Estimates how long the VMs of a host would be off if it failed now. Pure.
 *
 * <p>The speeds of the hypervisor and the file server are not measured. {@code docs/storage.md} lists the values that
 * are assumed here.
 */
final class FailoverEstimator {
    /** A longer wait for a start slot is worth advice. */
    static final Duration LONG_QUEUE = Duration.ofSeconds(30);

    private static final Duration CLOSE_HANDLES = Duration.ofMillis(500);
    private static final Duration IMPORT_AND_START = Duration.ofSeconds(3);
    private static final Duration START = Duration.ofSeconds(1);

    private final ClusterView view;
    private final FencingTimes fencing;
    private final StorageDelays storage;

    /** One VM's estimate while it is being built. */
    private static final class Draft {
        final VmSpec vm;
        final NodeView target;
        final Set<UnknownWait> unknown = EnumSet.noneOf(UnknownWait.class);
        final Set<DelayCause> causes = new LinkedHashSet<>();
        Duration handles = Duration.ZERO;

        Draft(VmSpec vm, NodeView target) {
            this.vm = vm;
            this.target = target;
        }

        boolean isOnHyperv() {
            return target.report()
                    .filter(report -> report.abilities().hasRegistrations())
                    .isPresent();
        }

        boolean isOnQemu() {
            return target.report()
                    .filter(report -> report.abilities().runsQemu())
                    .isPresent();
        }

        StartJob job() {
            return new StartJob(vm, target.id(), handles, isOnHyperv() ? IMPORT_AND_START : START);
        }
    }

    FailoverEstimator(ClusterView view) {
        this.view = view;
        this.fencing = new FencingTimes(view);
        this.storage = new StorageDelays(view);
    }

    /**
     * Estimates the failover of one host.
     *
     * @param targets its VMs that could fail over, each with its new host
     */
    Map<VmId, FailoverEstimate> of(NodeId node, Map<VmId, NodeId> targets) {
        NodeView owner = view.node(node).orElseThrow();
        List<Draft> drafts = new ArrayList<>();
        targets.forEach((vm, target) -> drafts.add(
                new Draft(view.vm(vm).orElseThrow().spec(), view.node(target).orElseThrow())));
        drafts.sort((one, other) -> VmSpec.MOST_IMPORTANT_FIRST.compare(one.vm, other.vm));
        drafts.forEach(draft -> addRelease(draft, owner));
        addStateFiles(drafts.stream().filter(Draft::isOnHyperv).toList(), owner);

        Map<VmId, Draft> byName = new HashMap<>();
        drafts.forEach(draft -> byName.put(draft.vm.id(), draft));
        Map<VmId, FailoverEstimate> estimates = new HashMap<>();
        for (StartTurn turn : StartSchedule.of(
                drafts.stream().map(Draft::job).toList(),
                view.settings().failover().startsPerNode())) {
            Draft draft = Objects.requireNonNull(byName.get(turn.job().vm().id()));
            draft.vm.startAfter().stream()
                    .map(byName::get)
                    .filter(Objects::nonNull)
                    .forEach(dependency -> addDependency(draft, dependency));
            estimates.put(draft.vm.id(), finish(draft, turn, owner));
        }
        return estimates;
    }

    private void addRelease(Draft draft, NodeView owner) {
        if (draft.isOnHyperv()) {
            List<DelayCause> causes = storage.ofHandles(draft.vm, owner, draft.target);
            draft.causes.addAll(causes);
            if (causes.isEmpty() && Shares.isShared(draft.vm.definition())) {
                draft.handles = CLOSE_HANDLES;
            } else {
                draft.unknown.add(UnknownWait.FILE_HANDLES);
            }
        } else if (draft.isOnQemu() && !draft.vm.disks().isEmpty()) {
            draft.unknown.add(UnknownWait.FILE_LOCKS);
            draft.causes.add(DelayCause.of(FailoverAdviceKind.LOCK_TIMEOUT, "", owner.id()));
        }
    }

    private void addStateFiles(List<Draft> drafts, NodeView owner) {
        // Space also matters where files are renamed, because a file that is still open has to be copied.
        Map<String, DelayCause> full =
                StorageDelays.ofSpace(drafts.stream().map(draft -> draft.vm).toList(), owner);
        drafts.forEach(draft -> Shares.of(draft.vm.definition()).map(full::get).ifPresent(draft.causes::add));
    }

    private static void addDependency(Draft draft, Draft dependency) {
        draft.unknown.addAll(dependency.unknown);
        draft.causes.addAll(dependency.causes);
        if (!dependency.vm.readyWhen().equals(ReadySign.NONE)) {
            draft.unknown.add(UnknownWait.DEPENDENCIES);
        }
    }

    private FailoverEstimate finish(Draft draft, StartTurn turn, NodeView owner) {
        if (turn.begin().minus(turn.ready()).compareTo(LONG_QUEUE) > 0) {
            draft.causes.add(DelayCause.of(FailoverAdviceKind.START_LIMIT, "", owner.id()));
        }
        if (draft.vm.traits().needs().contains(Need.XML_CONFIGURATION)) {
            draft.causes.add(DelayCause.of(
                    FailoverAdviceKind.OLD_CONFIGURATION, draft.vm.id().value(), owner.id()));
        }
        Optional<Duration> byDevice = fencing.byDevice(owner);
        if (byDevice.isEmpty()) {
            draft.causes.add(DelayCause.of(FailoverAdviceKind.FENCING_DEVICE, "", owner.id()));
        }
        return new FailoverEstimate(
                fencing.byLease(owner),
                byDevice,
                draft.handles,
                turn.begin().minus(turn.job().preparation()),
                turn.job().start(),
                List.copyOf(draft.unknown),
                List.copyOf(draft.causes));
    }
}
