package io.drover.node;

import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.report.DiskUse;
import io.drover.model.report.ObservationOrder;
import io.drover.model.vm.VmSpec;
import io.drover.node.port.HostProbes;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Checks again and again whether the disks of silent hosts' VMs are open. Runs on the node's loop. */
final class DiskUseChecks {
    private static final Duration PAUSE = Duration.ofMillis(500);

    /** A file server keeps a check waiting while it asks a dead host to give up its SMB lease. */
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(2);

    /** A guest may have been restored since an older check began. */
    private static final Duration MAX_AGE = Duration.ofSeconds(5);

    /** Each request writes a file on the share. */
    private static final Duration REQUEST_PAUSE = Duration.ofSeconds(3);

    private static final int UNDER_WAY_MAX = 8;

    private final Loop loop;
    private final HostProbes probes;
    private final Map<VmId, Check> checks = new TreeMap<>();
    private final Deque<Check> queue = new ArrayDeque<>();
    private final Set<VmId> underWay = new HashSet<>();

    private static final class Check {
        private final VmSpec vm;
        private DiskUse use = DiskUse.PENDING;
        private Instant validUntil = Instant.MIN;

        /** When the check that is due counts as hanging. */
        private Instant overdueAt = Instant.MAX;

        private Instant dueAt = Instant.MIN;
        private Instant requestAt = Instant.MIN;

        Check(VmSpec vm) {
            this.vm = vm;
        }
    }

    DiskUseChecks(Loop loop, HostProbes probes) {
        this.loop = loop;
        this.probes = probes;
    }

    /** Begins the checks and requests that are due, and forgets all other VMs. Only a current order leads to either. */
    void check(List<ObservationOrder> orders) {
        Instant now = loop.instant();
        Set<VmId> named = new HashSet<>();
        for (ObservationOrder order : orders) {
            for (VmSpec vm : order.vms()) {
                named.add(vm.id());
                Check check = checks.computeIfAbsent(vm.id(), _ -> new Check(vm));
                if (!now.isBefore(check.dueAt)) {
                    check.overdueAt = TimeOrder.earlier(check.overdueAt, now.plus(ANSWER_LIMIT));
                }
                if (order.wanted().contains(vm.id())
                        && use(vm.id()) == DiskUse.OPEN
                        && !now.isBefore(check.requestAt)) {
                    check.requestAt = Instant.MAX;
                    loop.when(
                            probes.requestDisks(vm),
                            (done, failure) -> check.requestAt = loop.instant().plus(REQUEST_PAUSE));
                }
            }
        }
        checks.keySet().retainAll(named);
        queue.clear();
        checks.values().stream()
                .filter(check -> !now.isBefore(check.dueAt) && !underWay.contains(check.vm.id()))
                .sorted(Comparator.comparing(check -> check.dueAt))
                .forEach(queue::add);
        beginNext();
    }

    private void beginNext() {
        while (underWay.size() < UNDER_WAY_MAX && !queue.isEmpty()) {
            Check check = queue.remove();
            Instant askedAt = loop.instant();
            underWay.add(check.vm.id());
            loop.when(probes.diskUse(check.vm), (use, failure) -> {
                underWay.remove(check.vm.id());
                check.use = failure == null ? use : DiskUse.UNKNOWN;
                check.validUntil = askedAt.plus(MAX_AGE);
                if (loop.instant().isBefore(check.validUntil)) {
                    check.overdueAt = Instant.MAX;
                }
                check.dueAt = loop.instant().plus(PAUSE);
                beginNext();
            });
        }
    }

    DiskUse use(VmId vm) {
        Check check = checks.get(vm);
        if (check != null && loop.instant().isBefore(check.validUntil)) {
            return check.use;
        }
        // An answer also expires during an election, when nobody orders checks. That must not justify a power-off.
        return check == null || loop.instant().isBefore(check.overdueAt) ? DiskUse.PENDING : DiskUse.UNKNOWN;
    }
}
