package io.drover.sim.bench;

import io.drover.model.TimeOrder;
import io.drover.model.event.EventKind;
import io.drover.sim.lab.GuestLedger;
import io.drover.sim.lab.LabCluster;
import io.drover.sim.lab.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Finds the longest outage of one host that none of its guests notices, by trying longer and longer ones. */
record LongestInterruption(LabCluster lab, GuestLedger ledger, List<String> vms) {
    private static final Set<String> NOTICED = Set.of(
            EventKind.VM_PAUSED_FOR_LEASE.label(),
            EventKind.VM_RESUMED.label(),
            EventKind.VM_TURNED_OFF_FOR_LEASE.label());
    private static final Duration STEP = Duration.ofMillis(250);

    /** After an outage, a node may take this long to act on it. */
    private static final Duration AFTERMATH = Duration.ofSeconds(3);

    /**
     * Returns the outage before the first one that a guest noticed.
     *
     * @param host waits for a healthy cluster, and returns the host that has all guests
     * @param first the first outage to try; shorter ones follow if that is noticed
     * @param isNamespaced whether to unplug the host, rather than freeze its agent and stop its renewals
     */
    Duration find(Supplier<String> host, Duration first, boolean isNamespaced) {
        Duration length = first;
        boolean isFirstNoticed = isNoticed(host.get(), length, isNamespaced);
        Duration step = isFirstNoticed ? STEP.negated() : STEP;
        do {
            length = length.plus(step);
        } while (length.compareTo(Duration.ZERO) > 0 && isNoticed(host.get(), length, isNamespaced) == isFirstNoticed);
        return isFirstNoticed ? TimeOrder.longer(Duration.ZERO, length) : length.minus(STEP);
    }

    private boolean isNoticed(String host, Duration length, boolean isNamespaced) {
        Consumer<Boolean> outage = isOn -> {
            if (isNamespaced) {
                lab.plug(host, !isOn);
            } else {
                lab.freezeAgent(host, isOn);
                if (isOn) {
                    lab.forbidStandIn(host);
                }
            }
        };
        long before = interruptions();
        outage.accept(true);
        Waits.pass(length);
        outage.accept(false);
        Waits.pass(AFTERMATH);
        lab.awaitAllWell(new TreeSet<>(lab.nodes()));
        return interruptions() > before;
    }

    /** A pause may be shorter than a busy machine's own gaps in a serial log, so the events count too. */
    private long interruptions() {
        return vms.stream().mapToLong(ledger::restarts).sum()
                + lab.events().stream()
                        .filter(event -> vms.contains(event.getSubject()) && NOTICED.contains(event.getKind()))
                        .count();
    }
}
