package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.GuestEvent;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Each generation of a VM only ever runs on one host, and never after a later one: its memory would be stale. */
final class OneGenerationOneHost extends Invariant {
    private final Map<VmId, Last> last = new HashMap<>();

    private record Last(long generation, NodeId host) {}

    OneGenerationOneHost(SimCluster cluster, Judgements judgements) {
        super("one generation, one host", cluster, judgements);
    }

    @Override
    void executes(VmId vm, NodeId host, boolean isExecuting, GuestEvent why, boolean isUnforeseen) {
        Optional<VmRecord> record = cluster.world().ensemble().truth(RecordKey.of(vm));
        if (isExecuting && why.isBy(GuestEvent.Source.OUTSIDER) && record.isPresent()) {
            // Somebody may take a guest back before its arrival is on record, and that generation is then still to
            // come.
            last.computeIfPresent(
                    vm, (_, before) -> before.generation > record.get().generation() ? null : before);
        }
        if (!isExecuting || isUnforeseen || record.isEmpty()) {
            return;
        }
        // A migration target already runs the next generation, which the commit then records.
        boolean arrives = record.get().phase() instanceof Phase.Migrating migrating
                && migrating.target().equals(host);
        long generation = record.get().generation() + (arrives ? 1 : 0);
        judges();
        Last before = last.get(vm);
        if (before != null && before.generation == generation && !before.host.equals(host)) {
            broken(vm + " of generation " + generation + " begins on " + host + " (" + why + ") after " + before.host
                    + "; its record says " + record.get().phase());
        }
        if (before != null && generation < before.generation) {
            broken(vm + " of generation " + generation + " begins on " + host + " (" + why + ") after generation "
                    + before.generation + " on " + before.host + "; its record says "
                    + record.get().phase());
        }
        last.put(vm, new Last(generation, host));
    }
}
