package io.drover.engine.coordinator.health;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.HostFault;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.ProbeStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Writes the hardware faults that probes find into the nodes' records, and forgets cleared ones that have passed. */
public final class HostFaults {
    private HostFaults() {}

    public static void advance(Round round) {
        for (NodeView node : round.view().nodes().values()) {
            for (ProbeStatus probe :
                    node.report().map(said -> said.health().probes()).orElse(List.of())) {
                if (probe.isLasting() || !node.record().faults().isEmpty()) {
                    follow(round, round.node(node.id()).orElseThrow(), probe);
                }
            }
        }
    }

    private static void follow(Round round, NodeRecord node, ProbeStatus probe) {
        Optional<HostFault> known = node.faults().stream()
                .filter(fault -> fault.found().name().equals(probe.name()))
                .findFirst();
        List<HostFault> faults = new ArrayList<>(node.faults());
        known.ifPresent(faults::remove);
        if (probe.isLasting() && known.filter(fault -> isKnown(fault, probe)).isEmpty()) {
            faults.add(new HostFault(probe, false));
            round.put(
                    node.withFaults(faults),
                    Reason.of(
                            Severity.ERROR,
                            EventKind.HARDWARE_FAULT,
                            node.id(),
                            "has a hardware fault: " + probe.evidence()));
        } else if (!probe.isLasting()
                && probe.isChecked()
                && known.filter(HostFault::isCleared).isPresent()) {
            round.put(node.withFaults(faults));
        }
    }

    /** An open fault also follows its probe's level, which changes with the probe's mode. */
    private static boolean isKnown(HostFault fault, ProbeStatus probe) {
        return fault.isShownBy(probe) && (fault.isCleared() || fault.found().level() == probe.level());
    }
}
