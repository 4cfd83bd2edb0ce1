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
 * @param roleAnswers empty from an agent up to release 0.7.0, which migrates no single role
 */
public record WindowsMembership(
        WindowsCluster cluster,
        Optional<WindowsOrder> obeyed,
        String refusal,
        List<SignalReport> signals,
        Optional<List<RoleAnswer>> roleAnswers) {
    public WindowsMembership {
        refusal = Printable.line(refusal);
        signals = List.copyOf(signals);
    }

    /** Describes what a poll has found, without any signal. */
    public WindowsMembership(WindowsCluster cluster, Optional<WindowsOrder> obeyed, String refusal) {
        this(cluster, obeyed, refusal, List.of(), Optional.empty());
    }

    public WindowsMembership withSignals(List<SignalReport> read) {
        return new WindowsMembership(cluster, obeyed, refusal, read, roleAnswers);
    }

    public WindowsMembership withRoleAnswers(List<RoleAnswer> answers) {
        return new WindowsMembership(cluster, obeyed, refusal, signals, Optional.of(List.copyOf(answers)));
    }
}
