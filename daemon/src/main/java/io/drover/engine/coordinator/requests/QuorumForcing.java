package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.failover.Fencing;
import io.drover.engine.coordinator.failover.VoterChoice;
import io.drover.engine.coordinator.failover.Voters;
import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.SignsOfLife;
import io.drover.engine.coordinator.view.Suspicion;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.LeaseState;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.report.GuestReport;
import io.drover.model.settings.ForcedQuorum;
import io.drover.model.vm.GuestState;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Lets a minority go on alone, on an operator's word that all silent nodes are off.
 *
 * <p>The new voters need not overlap the old ones. So the request waits until no remaining node holds a lease; with
 * the others off, none can get one from the old voters either.
 */
public final class QuorumForcing {
    private static final String NOT_FORCED = "the quorum is not forced";

    /** A node that has not found a new coordinator yet only seems silent. */
    private static final String SETTLING = "the coordinator was just elected, and waits one lease duration for reports";

    private QuorumForcing() {}

    static Verdict force(ClusterView view, Request.ForceQuorum request) {
        Request.Context context = request.context();
        if (context.reason().isBlank()) {
            return new Verdict.Refused(RequestError.of(
                    ErrorKind.USAGE,
                    NOT_FORCED,
                    "no reason is given (expected: how you made sure that the unresponsive hosts are off)",
                    Remedy.of(ActionKind.FORCE_QUORUM)));
        }
        Optional<Verdict> refusal = refusal(view, request);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        Round round = new Round(view);
        String reason = "forced by " + context.actor() + Verdicts.because(context);
        SortedSet<NodeId> voters = new TreeSet<>();
        SortedSet<NodeId> servers = new TreeSet<>(request.formerServers());
        view.settings().forcedQuorum().ifPresent(earlier -> {
            voters.addAll(earlier.voters());
            servers.addAll(earlier.servers());
        });
        if (!hasMajority(view)) {
            voters.addAll(view.voters().members());
            replaceVoters(round, "the quorum was " + reason, context.actor());
        }
        round.put(
                view.settings().withForcedQuorum(Optional.of(new ForcedQuorum(voters, servers, reason))),
                Reason.of(Severity.ERROR, EventKind.QUORUM_FORCED, "quorum", "is " + reason)
                        .by(context.actor()));
        return new Verdict.Accepted(round.together(Optional.empty()), Optional.empty(), Plan.EMPTY);
    }

    private static void replaceVoters(Round round, String proof, String actor) {
        ClusterView view = round.view();
        members(view)
                .filter(node -> !NodeStates.isHeard(node, view.now()))
                .map(node -> FencingRequests.confirmed(node.record(), proof, view))
                .forEach(node -> round.put(node, Fencing.told(node).by(actor)));
        NodeId first = firstVoter(view).orElseThrow();
        round.put(
                view.voters().forcedTo(first),
                Reason.of(Severity.WARNING, EventKind.QUORUM, "voters", "are reset to " + first)
                        .by(actor));
    }

    /**
     * A node that was declared down rejoins when a voter answers it. If no other node is left, it has to be that voter
     * itself.
     */
    private static Optional<NodeId> firstVoter(ClusterView view) {
        return view.nodes().values().stream()
                .filter(node -> NodeStates.isHeard(node, view.now()))
                .map(NodeView::id)
                .min(Comparator.comparing(node -> !VoterChoice.isAlive(node, view)));
    }

    private static Optional<Verdict> refusal(ClusterView view, Request.ForceQuorum request) {
        if (hasMajority(view)) {
            return request.formerServers().isEmpty()
                    ? Optional.of(Verdicts.refused(
                            NOT_FORCED, "a majority of the voters answers", Remedy.of(ActionKind.SHOW_QUORUM)))
                    : Optional.empty();
        } else if (!view.unreadable().isEmpty()) {
            return Optional.of(
                    Verdicts.unreadable(view.unreadable().keySet().iterator().next()));
        }
        // This kind of problem makes the caller ask again.
        return members(view)
                .flatMap(node -> delay(node, view).map(why -> node.id() + " " + why).stream())
                .findFirst()
                .or(() -> NodeStates.isSettling(view) ? Optional.of(SETTLING) : Optional.empty())
                .or(() -> firstVoter(view).isPresent() ? Optional.empty() : Optional.of("no node reports"))
                .map(why -> new Verdict.Refused(
                        RequestError.of(ErrorKind.NO_COORDINATOR, NOT_FORCED + " yet", why, "try again in a minute")));
    }

    /** Returns whether enough voters answer, and have their state, to grant leases. */
    public static boolean hasMajority(ClusterView view) {
        long voting = SignsOfLife.heardVoters(view).stream()
                .filter(voter -> !Voters.isLost(voter, view))
                .count();
        return voting >= view.voters().majority();
    }

    /** Returns why a node cannot be left out or taken along yet, worded to follow its name. */
    private static Optional<String> delay(NodeView node, ClusterView view) {
        if (!NodeStates.isHeard(node, view.now())) {
            Duration silence = Duration.between(SignsOfLife.lastOrKnown(node, view), view.now());
            if (silence.compareTo(view.settings().longestLease().duration()) < 0) {
                return Optional.of("has been unresponsive for only " + Suspicion.seconds(silence));
            } else if (node.live().isPresent()) {
                return Optional.of("is still connected to ZooKeeper");
            }
            return node.record().isExpectedBack(view.now())
                    ? Optional.of("has an agent that stopped cleanly, so its VMs may still run")
                    : Optional.empty();
        }
        LeaseState lease = node.report().orElseThrow().lease().state();
        if (lease == LeaseState.HELD || lease == LeaseState.ENDING) {
            return Optional.of("still holds a lease");
        }
        // The records may lack a failover that the lost majority made. Saved guests may pass: QEMU checks their disks,
        // and Hyper-V keeps their memory in files that another host would have taken.
        return node.guests().values().stream()
                .filter(guest ->
                        guest.state() == GuestState.PAUSED && view.vms().get(guest.vm()) != null)
                .map(GuestReport::vm)
                .min(Comparator.naturalOrder())
                .map(vm -> "keeps " + vm + " paused; wait for lease.keepPaused, or turn it off on its host");
    }

    private static Stream<NodeView> members(ClusterView view) {
        return view.nodes().values().stream().filter(node -> NodeStates.isMember(node.record()));
    }

    /** Ends a forced quorum once most of the former voters and servers are back. Removed nodes do not count. */
    public static void advance(Round round) {
        ClusterView view = round.view();
        view.settings()
                .forcedQuorum()
                .filter(forced -> isBack(forced.voters(), view) && isBack(forced.servers(), view))
                .ifPresent(forced -> round.put(
                        view.settings().withForcedQuorum(Optional.empty()),
                        Reason.of(
                                Severity.INFO, EventKind.QUORUM, "quorum", "is no longer forced: a majority is back")));
    }

    private static boolean isBack(Set<NodeId> former, ClusterView view) {
        long known = former.stream()
                .filter(node -> view.node(node).isPresent() || view.isUnreadable(node))
                .count();
        long back =
                former.stream().filter(node -> VoterChoice.isAlive(node, view)).count();
        return known == 0 || back > known / 2;
    }
}
