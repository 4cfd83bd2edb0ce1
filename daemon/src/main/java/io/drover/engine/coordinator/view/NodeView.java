package io.drover.engine.coordinator.view;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.HostIdentity;
import io.drover.model.node.LiveNode;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.RenewalSeen;
import io.drover.model.report.GuestReport;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.HostObservation;
import io.drover.model.report.NodeReport;
import io.drover.model.report.ObserverReport;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Everything the coordinator knows about a node.
 *
 * @param record the stored record
 * @param live its session's announcement
 * @param heard its last report to this coordinator
 */
public record NodeView(NodeRecord record, Optional<LiveNode> live, Optional<Heard> heard) {
    /**
     * A report and its arrival time.
     *
     * @param at when it arrived, on the coordinator's clock
     * @param delay how much longer it was on its way than the fastest of the node's recent reports
     * @param guests the report's entry for each guest
     * @param renewals the renewals the sender has seen as a voter, by node
     * @param ailing the guests that are silent or stalled
     * @param guestLoad see {@link io.drover.model.report.ResourceReport#guestLoad}
     * @param gist the report without what drifts from one to the next; only good for comparing
     */
    public record Heard(
            NodeReport report,
            Instant at,
            Duration delay,
            Map<VmId, GuestReport> guests,
            Map<NodeId, List<RenewalSeen>> renewals,
            List<GuestReport> ailing,
            double guestLoad,
            NodeReport gist) {
        /** A longer delay means that one of the two clocks has stood still, as in a suspended VM. */
        private static final Duration DELAY_MAX = Duration.ofSeconds(10);

        /** A delay fades by this fraction of the time that passes, which is more than two clocks drift apart. */
        private static final int FADING = 100;

        public Heard(NodeReport report, Instant at) {
            this(report, at, Duration.ZERO);
        }

        private Heard(NodeReport report, Instant at, Duration delay) {
            this(
                    report,
                    at,
                    delay,
                    byName(report),
                    byNode(report),
                    report.guests().stream()
                            .filter(guest -> guest.vitals().isAiling())
                            .toList(),
                    report.resources().guestLoad(),
                    ReportGist.of(report));
        }

        /** Wraps the node's next report. Reuses the guest map if it is unchanged, so the index can skip it. */
        public Heard followedBy(NodeReport next, Instant now) {
            if (!next.guests().equals(report.guests())) {
                return new Heard(next, now, delayOf(next, now));
            }
            NodeReport said = ReportGist.of(next);
            // The same instance is quick to compare in every round.
            return new Heard(
                    next,
                    now,
                    delayOf(next, now),
                    guests,
                    byNode(next),
                    ailing,
                    next.resources().guestLoad(),
                    said.equals(gist) ? gist : said);
        }

        /** Compares the time between two arrivals with the time between the two departures. */
        private Duration delayOf(NodeReport next, Instant now) {
            Optional<Instant> sent = report.health().poll().sentAt();
            Optional<Instant> nextSent = next.health().poll().sentAt();
            if (next.incarnation() != report.incarnation() || sent.isEmpty() || nextSent.isEmpty()) {
                return Duration.ZERO;
            }
            Duration between = Duration.between(sent.get(), nextSent.get());
            Duration found =
                    delay.plus(Duration.between(at, now)).minus(between).minusNanos(between.toNanos() / FADING);
            return found.isNegative() || found.compareTo(DELAY_MAX) > 0 ? Duration.ZERO : found;
        }

        /** Returns when the node polled its guests for this report, on the coordinator's clock. */
        public Instant polledAt() {
            return at.minus(delay).minus(report.health().poll().age());
        }

        /** Returns the same report, as if it had arrived that much later. */
        public Heard later(Duration time) {
            return new Heard(report, at.plus(time), delay, guests, renewals, ailing, guestLoad, gist);
        }

        private static Map<NodeId, List<RenewalSeen>> byNode(NodeReport report) {
            Map<NodeId, List<RenewalSeen>> byNode = new HashMap<>();
            for (RenewalSeen seen : report.lease().renewals()) {
                byNode.computeIfAbsent(seen.node(), _ -> new ArrayList<>(1)).add(seen);
            }
            return byNode;
        }

        private static Map<VmId, GuestReport> byName(NodeReport report) {
            Map<VmId, GuestReport> guests = new HashMap<>();
            report.guests().forEach(guest -> guests.putIfAbsent(guest.vm(), guest));
            return Collections.unmodifiableMap(guests);
        }
    }

    public NodeId id() {
        return record.id();
    }

    /** Returns the node's last report, if it came from the incarnation on record. */
    public Optional<NodeReport> report() {
        return isReported() ? Optional.of(heard.orElseThrow().report()) : Optional.empty();
    }

    /** Returns a guest's entry in {@code report()}. */
    public Optional<GuestReport> guest(VmId vm) {
        return Optional.ofNullable(guests().get(vm));
    }

    /** Returns all guests in {@code report()}. */
    public Map<VmId, GuestReport> guests() {
        return isReported() ? heard.orElseThrow().guests() : Map.of();
    }

    /** Whether the records are the same, and the reports have the same gist. */
    boolean saysTheSameAs(NodeView other) {
        return Objects.equals(record, other.record)
                && live.equals(other.live)
                && heard.map(Heard::gist).equals(other.heard.map(Heard::gist));
    }

    private boolean isReported() {
        return heard.isPresent() && heard.get().report().incarnation() == record.incarnation();
    }

    /** Returns what {@code report()} says about the current incarnation of a silent node. */
    public Optional<HostObservation> observationOf(NodeRecord silent) {
        return report().flatMap(NodeReport::observer)
                .map(observer -> observer.hosts().get(silent.id()))
                .filter(found -> found.incarnation() == silent.incarnation());
    }

    /** Returns the stored identity of its host, with what {@code report()} adds. */
    public HostIdentity host() {
        return record.host()
                .updatedBy(new HostIdentity(
                        abilities().computer(),
                        report().flatMap(NodeReport::observer)
                                .map(ObserverReport::endpoints)
                                .orElse(List.of())));
    }

    /** Returns what {@code report()} offers to VMs. */
    public HostAbilities abilities() {
        return isReported() ? heard.orElseThrow().report().abilities().host() : HostAbilities.UNKNOWN;
    }

    /** Whether its report says that the cluster cannot update its host. */
    public boolean lacksUpdateCommands() {
        return !record.witness()
                && report().filter(said -> !said.abilities().updatesHost()).isPresent();
    }
}
