package io.drover.model.inspection;

import io.drover.model.Labelled;
import java.util.List;
import java.util.SortedMap;

/**
 * What an inspection says of one estate: a Windows cluster, hosts that replicate to each other, or a lone host.
 *
 * @param name no other estate of the report has it
 * @param findings in their {@link EstateFinding#ORDER}
 * @param checks those that apply to it
 * @param vms without the replicas that only wait
 */
public record EstateReport(
        Kind kind,
        String name,
        EstateVerdict verdict,
        List<JudgedHost> hosts,
        List<EstateFinding> findings,
        SortedMap<InspectionCheck, InspectionCheck.Outcome> checks,
        List<JudgedVm> vms) {
    public enum Kind implements Labelled {
        WINDOWS_CLUSTER,
        /** Two or more hosts outside Windows clusters. */
        REPLICA_PAIR,
        HOST
    }
}
