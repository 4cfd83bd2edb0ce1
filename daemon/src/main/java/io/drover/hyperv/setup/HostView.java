package io.drover.hyperv.setup;

import io.drover.config.MigrationNetwork;
import io.drover.config.MigrationSettings;
import io.drover.config.SettingDifference;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The facts about a host that affect migration.
 *
 * @param address the address as given
 * @param fullName its name and domain, in lower case
 * @param domain in lower case; empty for a workgroup
 * @param version the Windows version, such as {@code 10.0.20348}
 * @param processorMaker the processor's vendor string, such as {@code GenuineIntel}
 * @param differences how its settings differ from the desired ones
 * @param listeners the addresses on which it accepts migrations; empty if it is on none of the configured networks
 * @param reachable the listeners whose port 6600 was reachable from the machine running the check
 * @param switches the switch names an incoming VM may use: local switches, and names mapped to one
 * @param usedSwitches the switches its VMs are connected to
 * @param vmVersions its VMs' configuration versions by name, omitting VMs that report none
 * @param clockAhead how far its clock is ahead; negative if it is behind
 * @param hasCredentialGuard whether Credential Guard is on; empty if not reported
 * @param hasClusterService whether it is in a workgroup and runs the service of Windows' failover clustering
 * @param folders a description of each VM folder's problem; empty if there are none
 * @param startingVms the clustered VMs that it would start automatically
 */
public record HostView(
        String address,
        String fullName,
        String domain,
        String version,
        String processorMaker,
        MigrationSettings settings,
        List<SettingDifference> differences,
        List<String> listeners,
        List<String> reachable,
        Set<String> switches,
        Set<String> usedSwitches,
        Map<String, String> vmVersions,
        Duration clockAhead,
        Optional<Boolean> hasCredentialGuard,
        boolean hasClusterService,
        List<String> folders,
        List<String> startingVms) {
    public HostView {
        differences = List.copyOf(differences);
        listeners = List.copyOf(listeners);
        reachable = List.copyOf(reachable);
        switches = Set.copyOf(switches);
        usedSwitches = Set.copyOf(usedSwitches);
        vmVersions = Map.copyOf(vmVersions);
        folders = List.copyOf(folders);
        startingVms = List.copyOf(startingVms);
    }

    public MoveTarget asTarget() {
        List<String> subnets =
                settings.networks().stream().map(MigrationNetwork::subnet).toList();
        return new MoveTarget(fullName, domain, version, processorMaker, subnets, switches);
    }
}
