package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.placement.Host;
import io.drover.model.NodeId;
import io.drover.model.operation.MoveProgress;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.remedy.Remedy;
import io.drover.model.report.GuestReport;
import io.drover.model.settings.PlacementPolicy;
import io.drover.model.settings.Rack;
import io.drover.model.text.RateText;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * What the migration networks have left for one more live migration. Migrations share a link evenly. Without configured
 * rates, nothing is limited.
 */
public final class Links {

    /** What an operator can do about a migration that does not converge. */
    public static final Remedy CHOICES = Remedy.of(
            "let it move alone or when it is less busy, raise downtimeLimit or migrationBandwidth, or use a quick migration");

    private final PlacementPolicy policy;
    private final long limit;
    private final NodeId source;
    private final long dirtyRate;
    private final List<Flow> flows = new ArrayList<>();

    private record Flow(NodeId source, NodeId target, long dirtyRate) {}

    /** Notes the migrations that are under way, or begin in this round. */
    Links(Round round, VmRecord vm, NodeId source) {
        this.policy = round.view().settings().placement();
        this.limit = known(round.view().settings().migrationBandwidth());
        this.source = source;
        this.dirtyRate = dirtyRate(round.view(), vm);
        for (VmRecord other : isKnown() ? round.vms().unsettled() : List.<VmRecord>of()) {
            if (other.phase() instanceof Phase.Migrating move) {
                flows.add(new Flow(move.source(), move.target(), dirtyRate(round.view(), other)));
            }
        }
    }

    /** Whether the source's rate is configured. */
    boolean isKnown() {
        return policy.linkOf(source) > 0;
    }

    /** Returns the bytes per second that the migration would get. */
    long rate(NodeId target) {
        long rate = Math.min(limit, share(policy.linkOf(source), flow -> flow.source.equals(source)));
        rate = Math.min(rate, share(policy.linkOf(target), flow -> flow.target.equals(target)));
        for (Rack rack : policy.racks().uplinks(source, target)) {
            rate = Math.min(rate, share(rack.uplink(), flow -> crosses(flow, rack)));
        }
        return rate;
    }

    private long share(long rate, Predicate<Flow> uses) {
        return rate == 0
                ? Long.MAX_VALUE
                : rate / (1 + flows.stream().filter(uses).count());
    }

    /** Whether a flow uses a rack's uplink in the same direction as this migration would. */
    private boolean crosses(Flow flow, Rack rack) {
        boolean leaves = rack.nodes().contains(source);
        return rack.nodes().contains(flow.source) == leaves && rack.nodes().contains(flow.target) != leaves;
    }

    /** Returns why the migration should wait for others to end, or empty if it may begin. */
    Optional<Obstacle> hindrance(NodeId target) {
        if (flows.isEmpty()) {
            return Optional.empty();
        }
        for (Rack rack : policy.racks().uplinks(source, target)) {
            if (isFull(rack)) {
                return Optional.of(Obstacles.uplinkFull(rack));
            }
        }
        // At less than twice its dirty rate, a guest is sent more than twice.
        OptionalLong busiest = flows.stream()
                .filter(flow -> flow.source.equals(source) || flow.target.equals(target))
                .mapToLong(flow -> Math.max(dirtyRate, flow.dirtyRate))
                .max();
        long rate = rate(target);
        return busiest.isPresent() && rate < limit && rate / 2 < busiest.getAsLong()
                ? Optional.of(Obstacles.linkNeededAlone())
                : Optional.empty();
    }

    /** Returns why no migration can leave the source's rack now, if no other host in it is open. */
    Optional<Obstacle> blockade(List<Host> hosts) {
        return policy.racks()
                .rackOf(source)
                .filter(rack -> rack.uplink() > 0 && isFull(rack))
                .filter(rack -> hosts.stream()
                        .noneMatch(host -> host.closed().isEmpty()
                                && !host.id().equals(source)
                                && rack.nodes().contains(host.id())))
                .map(Obstacles::uplinkFull);
    }

    /** One sender more than fills an uplink covers the gaps. Any further ones would slow the node that ends last. */
    private boolean isFull(Rack rack) {
        List<Flow> crossing = flows.stream().filter(flow -> crosses(flow, rack)).toList();
        return crossing.size() > 1
                && crossing.stream().mapToLong(flow -> sent(flow, crossing)).sum() > rack.uplink();
    }

    /** Migrations that share a target's link leave room on the uplink, as do those that share a source's. */
    private long sent(Flow flow, List<Flow> all) {
        long ofSource = policy.linkOf(flow.source)
                / all.stream().filter(other -> other.source.equals(flow.source)).count();
        long ofTarget = known(policy.linkOf(flow.target))
                / all.stream().filter(other -> other.target.equals(flow.target)).count();
        return Math.min(limit, Math.min(ofSource, ofTarget));
    }

    /** Returns why a migration may not converge even alone, or empty if nothing suggests that. */
    public static Optional<String> doubt(ClusterView view, VmRecord vm, NodeId source, NodeId target) {
        PlacementPolicy policy = view.settings().placement();
        long rate = LongStream.concat(
                        LongStream.of(
                                view.settings().migrationBandwidth(), policy.linkOf(source), policy.linkOf(target)),
                        policy.racks().uplinks(source, target).stream().mapToLong(Rack::uplink))
                .map(Links::known)
                .min()
                .orElseThrow();
        long dirty = dirtyRate(view, vm);
        return dirty < rate
                ? Optional.empty()
                : Optional.of("it may not converge: it last changed " + RateText.format(dirty)
                        + " of its memory, and the link carries " + RateText.format(rate) + "; "
                        + CHOICES.withoutActions());
    }

    /** Returns whether a running migration has passed over the memory repeatedly, and is not gaining on the guest. */
    public static boolean isLosing(ClusterView view, VmRecord vm) {
        return progress(view, vm)
                .filter(move -> move.passes() >= 3 && move.rate() > 0 && move.dirtyRate() >= move.rate())
                .isPresent();
    }

    private static Optional<MoveProgress> progress(ClusterView view, VmRecord vm) {
        return vm.phase()
                .node()
                .flatMap(node -> Reports.guest(view, vm.id(), node))
                .flatMap(GuestReport::move);
    }

    /** Returns the bytes per second that a VM changes: as its migration reports, or as its last one had to resend. */
    private static long dirtyRate(ClusterView view, VmRecord vm) {
        return progress(view, vm)
                .map(MoveProgress::dirtyRate)
                .filter(rate -> rate > 0)
                .or(() -> vm.lastMigration()
                        .filter(last -> last.hypervisorTime().toSeconds() > 0
                                && last.bytes() > vm.spec().memory())
                        .map(last -> (last.bytes() - vm.spec().memory())
                                / last.hypervisorTime().toSeconds()))
                .orElse(0L);
    }

    private static long known(long rate) {
        return rate == 0 ? Long.MAX_VALUE : rate;
    }
}
