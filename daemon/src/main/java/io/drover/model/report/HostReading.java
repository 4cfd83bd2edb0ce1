package io.drover.model.report;

import io.drover.model.Labelled;
import io.drover.model.node.HostAspect;
import io.drover.model.node.HostFinding;
import io.drover.model.windows.WindowsMembership;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What one look at a Hyper-V host has found, without an agent.
 *
 * @param name its full name, or its address if it has not told that
 * @param memoryFree the bytes that more VMs could have
 * @param cpus its logical processors
 * @param abilities has its computer name, unless it was not read at all
 * @param checks what an agent's health checks would find
 * @param gaps the parts that were not read, and are therefore empty or 0
 */
public record HostReading(
        String name,
        List<GuestReport> guests,
        long memoryFree,
        int cpus,
        List<String> switches,
        List<HostedVm> surveyed,
        HostAbilities abilities,
        Optional<WindowsMembership> windows,
        Map<HostAspect, List<HostFinding>> checks,
        PatchLevel patches,
        LoggedErrors recentErrors,
        List<Gap> gaps) {

    /** What is read, and can fail, apart from the rest. */
    public enum Part implements Labelled {
        HOST,
        VMS,
        MEMORY,
        WINDOWS_CLUSTER,
        REPLICATION,
        HARDWARE,
        CHECKPOINTS,
        SETTINGS,
        SWITCHES,
        VOLUMES
    }

    /**
     * Why a part was not read, and what may help.
     *
     * @param isServiceDown whether the host says that the service behind the part does not work. Denied access and a slow
     *     or malformed answer do not say that
     */
    public record Gap(Part part, String why, String remedy, boolean isServiceDown) {
        public Gap(Part part, String why, String remedy) {
            this(part, why, remedy, false);
        }
    }

    /**
     * The errors that Hyper-V and the Windows cluster have logged in the last day.
     *
     * @param events each source and number once, such as {@code FailoverClustering 1135}
     * @param trouble why the log was not read; empty if it was
     */
    public record LoggedErrors(List<String> events, String trouble) {}

    /** Describes a host that has told nothing. */
    public static HostReading unread(String address, Gap gap) {
        return new HostReading(
                address,
                List.of(),
                0,
                0,
                List.of(),
                List.of(),
                HostAbilities.UNKNOWN,
                Optional.empty(),
                Map.of(),
                PatchLevel.UNREAD,
                new LoggedErrors(List.of(), gap.why()),
                List.of(gap));
    }

    public boolean has(Part part) {
        return gaps.stream().noneMatch(gap -> gap.part() == part || gap.part() == Part.HOST);
    }
}
