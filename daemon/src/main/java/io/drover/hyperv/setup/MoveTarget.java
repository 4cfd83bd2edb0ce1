package io.drover.hyperv.setup;

import java.util.List;
import java.util.Set;

/**
 * The part of a {@link HostView} that other hosts need, to check their moves to that host.
 *
 * @param subnets its migration networks
 */
public record MoveTarget(
        String fullName,
        String domain,
        String version,
        String processorMaker,
        List<String> subnets,
        Set<String> switches) {
    public MoveTarget {
        subnets = List.copyOf(subnets);
        switches = Set.copyOf(switches);
    }
}
