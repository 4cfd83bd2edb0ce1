package io.drover.model.node;

import io.drover.model.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/** Knows the agents beside which this version cannot work. Pure. */
public final class OlderAgents {
    private static final Pattern BEFORE_0_7 = Pattern.compile("0\\.[1-6]\\..*");
    private static final Pattern UP_TO_0_7 = Pattern.compile("0\\.[1-7]\\..*");

    private OlderAgents() {}

    /** Returns whether the agent lacks today's functional level. */
    public static boolean isTooOld(LiveNode agent) {
        return BEFORE_0_7.matcher(agent.version()).matches();
    }

    /**
     * Returns the other agents that keep a cluster below today's level. An agent of 0.7 does so only where the settings name
     * a lower one.
     */
    public static List<LiveNode> inTheWay(NodeId self, boolean hasSettings, Collection<LiveNode> live) {
        Pattern older = hasSettings ? UP_TO_0_7 : BEFORE_0_7;
        return live.stream()
                .filter(agent -> !agent.id().equals(self)
                        && older.matcher(agent.version()).matches())
                .toList();
    }
}
