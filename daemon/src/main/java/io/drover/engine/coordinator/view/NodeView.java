package io.drover.engine.coordinator.view;

import io.drover.model.GuestReport;
import io.drover.model.HealthLevel;
import io.drover.model.LiveNode;
import io.drover.model.NodeId;
import io.drover.model.NodeRecord;
import io.drover.model.NodeReport;
import io.drover.model.RenewalSeen;
import io.drover.model.VmId;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * All that the coordinator knows of a node.
 *
 * @param record what is stored
 * @param live its session's announcement
 * @param heard its last report to this coordinator
 */
public record NodeView(NodeRecord record, Optional<LiveNode> live, Optional<Heard> heard) {
    /**
     * A report and when it came.
     *
     * @param report what it said
     * @param at when it came, by the coordinator's clock
     * @param guests what it said of each guest
     * @param renewals the renewals that it has seen as a voter, by node
     */
    public record Heard(
            NodeReport report, Instant at, Map<VmId, GuestReport> guests, Map<NodeId, List<RenewalSeen>> renewals) {
        /** A report that has come at a moment. */
        public Heard(NodeReport report, Instant at) {
            this(report, at, byName(report), byNode(report));
        }

        /** The node's next report. Unchanged guests keep their map, so that the index need not compare them again. */
        public Heard followedBy(NodeReport next, Instant now) {
            return new Heard(next, now, next.guests().equals(report.guests()) ? guests : byName(next), byNode(next));
        }

        private static Map<NodeId, List<RenewalSeen>> byNode(NodeReport report) {
            return report.renewals().stream().collect(Collectors.groupingBy(RenewalSeen::node));
        }

        private static Map<VmId, GuestReport> byName(NodeReport report) {
            Map<VmId, GuestReport> guests = new HashMap<>();
            report.guests().forEach(guest -> guests.putIfAbsent(guest.vm(), guest));
            return Collections.unmodifiableMap(guests);
        }
    }

    /** Its name. */
    public NodeId id() {
        return record.id();
    }

    /** Its last report, if that is of the incarnation on record. */
    public Optional<NodeReport> report() {
        return isReported() ? Optional.of(heard.orElseThrow().report()) : Optional.empty();
    }

    /** What that says of a guest. */
    public Optional<GuestReport> guest(VmId vm) {
        return Optional.ofNullable(guests().get(vm));
    }

    /** What that says of all guests. */
    public Map<VmId, GuestReport> guests() {
        return isReported() ? heard.orElseThrow().guests() : Map.of();
    }

    private boolean isReported() {
        return heard.isPresent() && heard.get().report().incarnation() == record.incarnation();
    }

    /** Its verdict; healthy while nothing is known. */
    public HealthLevel health() {
        return report().map(NodeReport::health).orElse(HealthLevel.HEALTHY);
    }
}
