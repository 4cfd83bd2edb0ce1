package io.drover.engine.coordinator.view;

import io.drover.model.NodeId;
import io.drover.model.report.NodeReport;
import io.drover.model.report.ObserverReport;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Knows whose probes get through to a host. Only their silence says that it may be dead. Pure. */
public final class Probers {
    private Probers() {}

    /** Returns the nodes that are known to reach the host. */
    public static Set<NodeId> thatReach(NodeView host, ClusterView view) {
        return view.nodes().values().stream()
                .filter(prober -> reaches(prober, host))
                .map(NodeView::id)
                .collect(Collectors.toSet());
    }

    /** Returns whether a node's last practice probe was answered. The stored result counts until it has a new one. */
    public static boolean reaches(NodeView prober, NodeView host) {
        Optional<ObserverReport> observer = prober.report().flatMap(NodeReport::observer);
        if (observer.isPresent() && observer.get().answered().contains(host.id())) {
            return true;
        }
        return host.record().host().reachedBy().contains(prober.id()) && !isBlocked(prober, host);
    }

    /** Returns whether a node reports that its practice probes get no answer. */
    public static boolean isBlocked(NodeView prober, NodeView host) {
        return prober.report()
                .flatMap(NodeReport::observer)
                .filter(observer -> observer.unanswered().contains(host.id()))
                .isPresent();
    }
}
