package io.drover.model.settings;

import io.drover.model.NodeId;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Where the nodes stand. A node without a rack counts as a rack and a site of its own. */
public record Racks(Map<NodeId, Rack> byNode) {

    public static final Racks NONE = new Racks(Map.of());

    public Racks {
        byNode = Map.copyOf(byNode);
    }

    /**
     * Indexes racks. A node that several of them name belongs to the last, and a rack that is left empty is dropped.
     */
    public static Racks of(List<Rack> racks) {
        Map<NodeId, Rack> last = new HashMap<>();
        racks.forEach(rack -> rack.nodes().forEach(node -> last.put(node, rack)));
        Map<NodeId, Rack> byNode = new HashMap<>();
        for (Rack rack : racks) {
            List<NodeId> own = rack.nodes().stream()
                    .filter(node -> rack.equals(last.get(node)))
                    .toList();
            if (!own.isEmpty()) {
                Rack kept = rack.withNodes(own);
                own.forEach(node -> byNode.put(node, kept));
            }
        }
        return new Racks(byNode);
    }

    /** Returns the racks, sorted by name. */
    public List<Rack> list() {
        Map<String, Rack> byName = new TreeMap<>();
        byNode.values().forEach(rack -> byName.put(rack.name(), rack));
        return List.copyOf(byName.values());
    }

    /** Returns these racks with one added or replaced. */
    public Racks with(Rack rack) {
        return of(Stream.concat(without(rack.name()).list().stream(), Stream.of(rack))
                .toList());
    }

    public Racks without(String name) {
        return of(list().stream().filter(rack -> !rack.name().equals(name)).toList());
    }

    public Optional<Rack> rackOf(NodeId node) {
        return Optional.ofNullable(byNode.get(node));
    }

    /** Returns the host, rack or site of a node, in words: {@code hv1}, {@code rack r1} or {@code site north}. */
    public String place(RuleScope scope, NodeId node) {
        Rack rack = scope == RuleScope.HOST ? null : byNode.get(node);
        if (rack == null) {
            return node.value();
        }
        return scope == RuleScope.SITE && !rack.site().isEmpty() ? "site " + rack.site() : "rack " + rack.name();
    }

    /**
     * Scores how much these nodes depend on the same sites, and then on the same racks. Lower is better. Only the scores of
     * equally many nodes compare.
     */
    public long crowding(Collection<NodeId> nodes) {
        if (byNode.isEmpty()) {
            return 0;
        }
        return pairs(RuleScope.SITE, nodes) * nodes.size() * nodes.size() + pairs(RuleScope.RACK, nodes);
    }

    private long pairs(RuleScope scope, Collection<NodeId> nodes) {
        return nodes.stream()
                .mapToLong(one -> nodes.stream()
                        .filter(other -> !other.equals(one) && share(scope, one, other))
                        .count())
                .sum();
    }

    /** Returns the nodes of each site and then of each rack, by {@link #place}. Those with all the nodes are left out. */
    public Map<String, List<NodeId>> places(Collection<NodeId> nodes) {
        Map<String, List<NodeId>> places = new LinkedHashMap<>();
        for (RuleScope scope : List.of(RuleScope.SITE, RuleScope.RACK)) {
            Map<String, List<NodeId>> sorted = nodes.stream()
                    .filter(byNode::containsKey)
                    .sorted()
                    .collect(Collectors.groupingBy(node -> place(scope, node), TreeMap::new, Collectors.toList()));
            places.putAll(sorted);
        }
        places.values().removeIf(some -> some.size() == nodes.size());
        return places;
    }

    /** Returns whether two nodes are the same host, or are in the same rack or site. */
    public boolean share(RuleScope scope, NodeId one, NodeId other) {
        return place(scope, one).equals(place(scope, other));
    }

    /** Returns the racks whose uplinks limit traffic between two nodes: the source's first, then the target's. */
    public List<Rack> uplinks(NodeId source, NodeId target) {
        return share(RuleScope.RACK, source, target)
                ? List.of()
                : Stream.of(source, target)
                        .flatMap(node -> rackOf(node).stream())
                        .filter(rack -> rack.uplink() > 0)
                        .toList();
    }
}
