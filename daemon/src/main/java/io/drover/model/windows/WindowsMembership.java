package io.drover.model.windows;

import io.drover.model.text.Printable;
import java.util.List;
import java.util.Optional;

/**
 * What a node reports about the Windows failover cluster that its host is in.
 *
 * @param obeyed the last order that was carried out before the cluster was read
 * @param refusal why that order was refused; empty if it was not
 * @param signals those that have been read, at times of their own
 */
public record WindowsMembership(
        WindowsCluster cluster, Optional<WindowsOrder> obeyed, String refusal, List<SignalReport> signals) {
    public WindowsMembership {
        refusal = Printable.line(refusal);
        signals = List.copyOf(signals);
    }

    /** Describes what a poll has found, without any signal. */
    public WindowsMembership(WindowsCluster cluster, Optional<WindowsOrder> obeyed, String refusal) {
        this(cluster, obeyed, refusal, List.of());
    }

    public WindowsMembership withSignals(List<SignalReport> read) {
        return new WindowsMembership(cluster, obeyed, refusal, read);
    }
}
