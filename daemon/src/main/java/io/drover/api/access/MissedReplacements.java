package io.drover.api.access;

import io.drover.model.NodeId;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.FaultRemedy;
import io.drover.platform.messages.FaultMessages;
import io.drover.proto.v1.GetStatusResponse;
import java.util.List;
import java.util.function.Predicate;

/** Corrects a status for the hosts that were down while the CA was replaced. Only the ledger shows which. Pure. */
public final class MissedReplacements {
    private MissedReplacements() {}

    /** Replaces the remedies that expect such a host to return by itself. */
    public static void correct(GetStatusResponse.Builder status, Predicate<NodeId> hasMissed) {
        List<Fault> problems = FaultMessages.problems(status).toList();
        List<Fault> news = FaultMessages.news(status).toList();
        FaultMessages.setProblems(status, corrected(problems, hasMissed));
        FaultMessages.setNews(status, corrected(news, hasMissed));
    }

    private static List<Fault> corrected(List<Fault> faults, Predicate<NodeId> hasMissed) {
        return faults.stream()
                .map(fault -> expectsReturn(fault) && hasMissed.test(new NodeId(fault.host()))
                        ? fault.withRemedy(FaultRemedy.REJOIN_HOST)
                        : fault)
                .toList();
    }

    /** The remedies for replicas stay, because they protect VMs from the host's return. */
    private static boolean expectsReturn(Fault fault) {
        return fault.kind() == FaultKind.NODE_AWAY
                || fault.remedy() == FaultRemedy.START_HOST
                || fault.remedy() == FaultRemedy.RESTART_AGENT;
    }
}
