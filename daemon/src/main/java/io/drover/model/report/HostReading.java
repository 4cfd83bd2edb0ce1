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
 * @param recentErrors the source and number of each error of Hyper-V or the cluster in the last day; empty if unread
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
        PatchLevel patches, Optional<List<String>> recentErrors,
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
                PatchLevel.UNREAD, Optional.empty(),
                List.of(gap));
    }

    public boolean has(Part part) {
        return gaps.stream().noneMatch(gap -> gap.part() == part || gap.part() == Part.HOST);
    }
}
