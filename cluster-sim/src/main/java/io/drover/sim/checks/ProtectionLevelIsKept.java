package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.text.Words;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.VmRecord;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.GuestEvent;
import io.drover.sim.world.Truth;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Only a protected VM is stopped for a lease, and Drover does nothing at all to a VM that is only watched, or
 * is not in the cluster.
 */
final class ProtectionLevelIsKept extends Invariant {

    /** How long a call that was made under the earlier degree may hang. */
    private static final long AFTERMATH = 90_000_000_000L;

    private static final long POLL_EVERY = 1_000_000_000L;

    private final Executions executions;

    /** When a host last had reason to believe that a VM has a higher degree. */
    private final Map<Belief, Long> believedAt = new HashMap<>();

    /** The hosts that may not know yet that a VM's degree was lowered. */
    private final Set<Belief> untold = new HashSet<>();

    private long lookedAt;

    private record Belief(VmId vm, NodeId host) {}

    ProtectionLevelIsKept(SimCluster cluster, Executions executions, Judgements judgements) {
        super("care is kept", cluster, judgements);
        this.executions = executions;
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            if (change.after() instanceof VmRecord vm && isLowered(change.before(), vm)) {
                lowered(vm.id());
            } else if (change.after() == null && change.before() instanceof VmRecord removed) {
                lowered(removed.id());
            }
        }
    }

    private void lowered(VmId vm) {
        cluster.world().machines().forEach(host -> untold.add(new Belief(vm, host.id())));
    }

    /** A VM that is added may have had any degree before it was removed. */
    private static boolean isLowered(@Nullable Object before, VmRecord after) {
        return !(before instanceof VmRecord earlier)
                || after.spec().effectiveLevel().compareTo(earlier.spec().effectiveLevel()) < 0;
    }

    @Override
    void poll(long now) {
        if (now - lookedAt >= POLL_EVERY) {
            lookedAt = now;
            // A host that has lost its list must assume that a record which it cannot read relies on its lease.
            cluster.plan().vms().stream()
                    .map(vm -> vm.spec().id())
                    .filter(vm -> cluster.world().ensemble().writes().isUnreadable(RecordKey.of(vm)))
                    .flatMap(vm -> cluster.world().machines().stream().map(host -> new Belief(vm, host.id())))
                    .filter(this::isListed)
                    .forEach(untold::add);
            untold.forEach(belief -> believedAt.put(belief, now));
            untold.removeIf(belief -> !isListed(belief)
                    && cluster.agent(belief.host)
                            .filter(agent -> agent.store().canConnect()
                                    && agent.machine().agent().isResponsive())
                            .isPresent());
        }
    }

    private boolean isListed(Belief belief) {
        return cluster.machine(belief.host)
                .disk()
                .protectedGuests()
                .filter(list -> list.contains(belief.vm))
                .isPresent();
    }

    @Override
    void changes(Truth.Change change) {
        Optional<ProtectionLevel> effectiveLevel =
                executions.record(change.vm()).map(vm -> vm.spec().effectiveLevel());
        boolean isForbidden = effectiveLevel.orElse(ProtectionLevel.WATCHED) == ProtectionLevel.WATCHED
                ? !change.why().isBy(GuestEvent.Source.WORLD) && !change.why().isBy(GuestEvent.Source.OUTSIDER)
                : effectiveLevel.get() == ProtectionLevel.MOVED && change.why().isBy(GuestEvent.Source.SELF_FENCING);
        if (effectiveLevel.orElse(ProtectionLevel.WATCHED) != ProtectionLevel.PROTECTED) {
            judges();
        }
        if (isForbidden && !isExcused(new Belief(change.vm(), change.host()))) {
            broken(change.vm() + " on " + change.host() + " " + change.why() + ", although it is "
                    + effectiveLevel
                            .map(protectionLevel -> "only " + Words.of(protectionLevel))
                            .orElse("not in the cluster"));
        }
    }

    /** A running VM that is being added is put under the lease before it has a record. */
    private boolean isExcused(Belief belief) {
        long now = cluster.world().kernel().now();
        boolean isBeingAdded = executions.record(belief.vm).isEmpty()
                && !cluster.world().outsider().bystanders().contains(belief.vm)
                && isListed(belief);
        boolean isUnknown =
                cluster.world().ensemble().writes().isUnreadable(RecordKey.of(belief.vm)) && isListed(belief);
        boolean mayNotKnow = untold.contains(belief)
                || now - believedAt.getOrDefault(belief, -AFTERMATH) < AFTERMATH
                || isBeingAdded;
        return excuses(Excuse.CARE_UNREADABLE, isUnknown) || excuses(Excuse.CARE_JUST_LOWERED, mayNotKnow);
    }
}
