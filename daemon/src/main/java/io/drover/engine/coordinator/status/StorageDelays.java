package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.problem.FailoverAdviceKind;
import io.drover.model.report.HandleAccess;
import io.drover.model.report.StorageFacts;
import io.drover.model.report.StorageFacts.ShareFacts;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.Shares;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what would delay the failover of Hyper-V VMs on their shares, from the agents' {@link StorageFacts}. Pure. */
final class StorageDelays {
    private final boolean closesHandles;
    private final boolean isStrict;
    private final Set<NodeId> hidden;
    private final Set<String> unprotectedDisks;

    StorageDelays(ClusterView view) {
        this.closesHandles = view.settings().failover().closeHandles();
        this.isStrict = view.settings().failover().strictFencing();
        this.hidden = view.nodes().values().stream()
                .filter(node -> !BlockedProbes.addressesOf(node, view).isEmpty())
                .map(NodeView::id)
                .collect(Collectors.toSet());
        this.unprotectedDisks = view.vms().values().stream()
                .map(VmRecord::spec)
                .filter(vm -> vm.isUnleased() || vm.effectiveLevel() != ProtectionLevel.PROTECTED)
                .flatMap(StorageDelays::disks)
                .collect(Collectors.toSet());
    }

    /** Returns why the target would not close all of the owner's handles on a VM's files; empty if it would. */
    List<DelayCause> ofHandles(VmSpec vm, NodeView owner, NodeView target) {
        List<DelayCause> causes = new ArrayList<>();
        if (vm.traits().mobilityLimits().contains(MobilityLimit.SHARED_DISK)
                || disks(vm).anyMatch(unprotectedDisks::contains)) {
            causes.add(DelayCause.of(FailoverAdviceKind.SHARED_DISK, "", owner.id()));
        }
        Stream.concat(Stream.of(vm.definition()), disks(vm))
                .flatMap(file -> Shares.of(file).stream())
                .distinct()
                .forEach(share -> causes.addAll(ofHandles(share, owner, target)));
        return causes;
    }

    private List<DelayCause> ofHandles(String share, NodeView owner, NodeView target) {
        if (!share.startsWith("\\\\")) {
            return List.of(DelayCause.of(FailoverAdviceKind.CLUSTER_VOLUME, "", owner.id()));
        }
        String server = share.substring(2, share.lastIndexOf('\\'));
        // Only a VM's own host checks a share that has its configuration and no disks. All agents use one account.
        boolean onlyOwnerChecks = !facts(target).shares().isEmpty()
                && !target.abilities().shares().containsKey(share);
        Optional<ShareFacts> facts =
                share(target, share).or(() -> onlyOwnerChecks ? share(owner, share) : Optional.empty());
        HandleAccess.Status access = facts.map(ShareFacts::handles).orElse(HandleAccess.Status.UNREACHABLE);
        List<DelayCause> causes = new ArrayList<>();
        if (!closesHandles && access != HandleAccess.Status.ALLOWED_BY_WINRM) {
            causes.add(DelayCause.of(FailoverAdviceKind.CLOSE_HANDLES_OFF, "", target.id()));
        }
        if (isStrict) {
            causes.add(DelayCause.of(FailoverAdviceKind.STRICT_FENCING, "", owner.id()));
        }
        if (!isStrict && hidden.contains(owner.id())) {
            causes.add(DelayCause.of(FailoverAdviceKind.PROBES_BLOCKED, "", owner.id()));
        }
        adviceFor(access).ifPresent(kind -> causes.add(DelayCause.of(kind, server, target.id())));
        if (!causes.isEmpty()
                && facts.filter(found -> found.server() == HandleAccess.ServerKind.SAMBA)
                        .isPresent()) {
            causes.add(DelayCause.of(FailoverAdviceKind.SAMBA_TIMEOUT, server, target.id()));
        }
        return Collections.unmodifiableList(causes);
    }

    private static Optional<FailoverAdviceKind> adviceFor(HandleAccess.Status access) {
        return switch (access) {
            case ALLOWED, ALLOWED_BY_WINRM -> Optional.empty();
            case DENIED -> Optional.of(FailoverAdviceKind.CLOSE_HANDLES_DENIED);
            case NOT_CONFIGURED -> Optional.of(FailoverAdviceKind.NO_SMB_ACCOUNT);
            case UNSUPPORTED -> Optional.of(FailoverAdviceKind.CLOSE_HANDLES_UNSUPPORTED);
            case UNREACHABLE -> Optional.of(FailoverAdviceKind.NOT_CHECKED);
        };
    }

    /** Returns a cause for each share that is known to lack the space for a copy of these VMs' state files. */
    static Map<String, DelayCause> ofSpace(Collection<VmSpec> vms, NodeView owner) {
        Map<String, Long> needed = new HashMap<>();
        for (VmSpec vm : vms) {
            stateBytes(vm, owner)
                    .ifPresent(bytes ->
                            Shares.of(vm.definition()).ifPresent(share -> needed.merge(share, bytes, Long::sum)));
        }
        Map<String, DelayCause> causes = new HashMap<>();
        needed.forEach((share, size) -> {
            // A copy begins only with a tenth to spare.
            long bytes = size + size / 10;
            long free = share(owner, share)
                    .map(facts -> facts.freeBytes().orElse(bytes))
                    .orElse(bytes);
            if (free < bytes) {
                causes.put(share, new DelayCause(FailoverAdviceKind.FREE_SPACE, share, owner.id(), bytes - free));
            }
        });
        return causes;
    }

    /** Returns the size of a VM's state files, if its host has measured it. */
    static Optional<Long> stateBytes(VmSpec vm, NodeView owner) {
        return Optional.ofNullable(
                facts(owner).stateBytes().get(vm.hypervisorId().toUpperCase(Locale.ROOT)));
    }

    private static Optional<ShareFacts> share(NodeView node, String share) {
        return Optional.ofNullable(facts(node).shares().get(share));
    }

    private static StorageFacts facts(NodeView node) {
        return node.abilities().failover().storage();
    }

    private static Stream<String> disks(VmSpec vm) {
        return vm.disks().stream().map(disk -> disk.path().toLowerCase(Locale.ROOT));
    }
}
