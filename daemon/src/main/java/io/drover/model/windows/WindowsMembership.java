package io.drover.model.windows;

import io.drover.model.text.Printable;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;

/**
 * What a node reports about the Windows failover cluster that its host is in.
 *
 * @param obeyed the last order whose outcome the polls have shown
 * @param refusal the likely reason why that order has had no effect; empty if it has had one
 * @param signals those that have been read, at times of their own
 * @param roleAnswers what Windows has answered to the orders to migrate single roles
 * @param late the order whose call has paused or resumed the node after the order was over
 * @param powerAnswers empty from an agent up to release 0.8.0, which stops and starts no role
 */
@RecordBuilder
public record WindowsMembership(
        WindowsCluster cluster,
        Optional<WindowsOrder> obeyed,
        String refusal,
        List<SignalReport> signals,
        List<RoleAnswer> roleAnswers,
        Optional<WindowsOrder> late,
        Optional<List<PowerAnswer>> powerAnswers)
        implements WindowsMembershipBuilder.With {
    public WindowsMembership {
        refusal = Printable.line(refusal);
        signals = List.copyOf(signals);
        roleAnswers = List.copyOf(roleAnswers);
    }

    /** Describes what a poll has found, without any signal. */
    public WindowsMembership(WindowsCluster cluster, Optional<WindowsOrder> obeyed, String refusal) {
        this(cluster, obeyed, refusal, List.of(), List.of(), Optional.empty(), Optional.empty());
    }

    public WindowsMembership withPowerAnswers(List<PowerAnswer> answers) {
        return withPowerAnswers(Optional.of(List.copyOf(answers)));
    }

    /** Returns what the agent says about this order. */
    public Optional<PowerAnswer> answerTo(PowerOrder order) {
        return powerAnswers.stream()
                .flatMap(List::stream)
                .filter(answer -> answer.order().equals(order))
                .findFirst();
    }
}
