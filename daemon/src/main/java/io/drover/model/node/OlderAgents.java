package io.drover.model.node;

import io.drover.model.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/** Knows the agents beside which this version cannot work. Pure. */
public final class OlderAgents {
    private static final Pattern BEFORE_0_8 = Pattern.compile("0\\.[1-7]\\..*");

    private OlderAgents() {}

    /** Returns whether an agent of this version is older than the previous release. */
    public static boolean isTooOld(String version) {
        return BEFORE_0_8.matcher(version).matches();
    }

    /**
     * Returns the other agents for which a starting agent waits. In a cluster that has been upgraded, an old agent is only
     * a problem of the status, because it must not keep the others from starting after a power failure.
     *
     * @param isUpgraded whether a coordinator of 0.8 or later has stored the settings
     */
    public static List<LiveNode> inTheWay(NodeId self, boolean isUpgraded, Collection<LiveNode> live) {
        List<LiveNode> others =
                live.stream().filter(agent -> !agent.id().equals(self)).toList();
        List<LiveNode> newer =
                others.stream().filter(agent -> !isTooOld(agent.version())).toList();
        boolean isHalfwayTo08 = !newer.isEmpty()
                && newer.stream().allMatch(agent -> agent.version().startsWith("0.8."));
        return isUpgraded && !isHalfwayTo08
                ? List.of()
                : others.stream().filter(agent -> isTooOld(agent.version())).toList();
    }
}
