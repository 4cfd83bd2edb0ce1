package io.drover.model.windows;

import io.drover.model.text.Printable;
import java.util.List;

/**
 * One part of a Windows failover cluster, as a reading has found it. {@link PartState} says what the nodes and the
 * amounts mean for each kind.
 *
 * @param name the part's name in Windows; empty for a witness that is not configured
 * @param nodes computer names; empty if the part has none, or Windows does not say
 * @param usedBytes 0 if it has no such amount
 * @param totalBytes 0 if it has no such amount, or Windows does not say
 */
public record ObservedPart(PartState state, String name, List<String> nodes, long usedBytes, long totalBytes) {
    public ObservedPart {
        name = Printable.line(name);
        nodes = List.copyOf(nodes);
    }

    /** Describes a part without amounts. */
    public static ObservedPart of(PartState state, String name, String... nodes) {
        return new ObservedPart(state, name, List.of(nodes), 0, 0);
    }

    public ObservedPart withBytes(long used, long total) {
        return new ObservedPart(state, name, nodes, used, total);
    }

    /** Returns whether it names this node. */
    public boolean has(String node) {
        return nodes.stream().anyMatch(node::equalsIgnoreCase);
    }
}
