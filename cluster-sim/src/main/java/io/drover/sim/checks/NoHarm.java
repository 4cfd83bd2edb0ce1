package io.drover.sim.checks;

import io.drover.model.ClusterSettings;
import io.drover.model.FencingState;
import io.drover.model.LeaseTerms;
import io.drover.model.NodeId;
import io.drover.model.NodeRecord;
import io.drover.model.VmId;
import io.drover.model.VoterSet;
import io.drover.node.guard.GuardPage;
import io.drover.sim.shell.Namesakes;
import io.drover.sim.shell.SimAgent;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.Machine;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * No guest is paused or turned off for its lease unless its host was out of touch with the voters for longer than a
 * blip. This goes by what the world did to the host, not by what its agent believed.
 */
final class NoHarm extends Invariant {
    private static final long SECOND = 1_000_000_000L;
    private static final Set<String> BY_LEASE = Set.of("is paused", "is paused by the guard", "is ended by the guard");

    private static final long LOOK_EVERY = SECOND / 10;

    /** A shorter time in touch may fall between two renewals, or not suffice for a new agent to learn who votes. */
    private static final long IN_TOUCH = 3 * SECOND / 2;

    /** How long an outage can have effects: a call hangs for up to 45 s, and a node may have to rejoin. */
    private static final long AFTERMATH = 90 * SECOND;

    private final Map<NodeId, Contact> contacts = new HashMap<>();

    /** The nodes whose names another machine has taken. Their own hosts are no members, and are not asked. */
    private final Set<NodeId> displaced = new HashSet<>();

    private LeaseTerms terms;
    private long lookedAt;
    private long allExcusedUntil = -1;

    /** One host's contact with the voters, in virtual time. */
    private static final class Contact {
        /** Since when it is in touch; empty if it is not. */
        private Optional<Long> since = Optional.of(-IN_TOUCH);

        private long lastSure;
        private List<Optional<GuardPage.Taken>> measured = List.of(Optional.empty(), Optional.empty());
        private long excusedUntil = -1;
    }

    NoHarm(SimCluster cluster, BiConsumer<String, String> report) {
        super("no harm", cluster, report);
        this.terms = cluster.terms();
    }

    private Contact of(NodeId node) {
        return contacts.computeIfAbsent(node, unused -> new Contact());
    }

    @Override
    void look(long now) {
        if (now - lookedAt < LOOK_EVERY) {
            return;
        }
        lookedAt = now;
        if (!cluster.world().isFair()) {
            allExcusedUntil = now + AFTERMATH;
        }
        Set<NodeId> granting = granting();
        for (Machine machine : cluster.world().machines()) {
            Contact contact = of(machine.id());
            List<Optional<GuardPage.Taken>> measured =
                    List.of(machine.page().holding(), machine.page().killing());
            if (!measured.equals(contact.measured)) {
                // A host that finds itself slower has to begin earlier, until its voters promise more.
                contact.measured = measured;
                contact.excusedUntil = now + AFTERMATH;
            }
            contact.since = isInTouch(machine, granting) ? Optional.of(contact.since.orElse(now)) : Optional.empty();
            if (now - contact.since.orElse(now) >= IN_TOUCH) {
                contact.lastSure = now;
            } else if (contact.since.orElse(now) - contact.lastSure
                    > terms.blip().toNanos()) {
                contact.excusedUntil = now + AFTERMATH;
            }
        }
    }

    /** Returns the nodes that would grant a renewal that reaches them. */
    private Set<NodeId> granting() {
        Set<NodeId> granting = new HashSet<>();
        for (SimAgent agent : cluster.agents()) {
            if (answers(agent)
                    && agent.isVoting()
                    && !displaced.contains(agent.machine().id())) {
                granting.add(agent.machine().id());
            }
        }
        return granting;
    }

    private boolean isInTouch(Machine machine, Set<NodeId> granting) {
        VoterSet voters = cluster.agent(machine.id())
                .filter(NoHarm::answers)
                .map(SimAgent::voters)
                .orElse(VoterSet.NONE);
        int missing = voters.majority();
        for (NodeId voter : voters.members()) {
            if (missing > 0 && granting.contains(voter) && reaches(machine, voter)) {
                missing--;
            }
        }
        return missing == 0;
    }

    /** A host with a new disk learns a voter's further addresses only from an answer in the first network. */
    private boolean reaches(Machine machine, NodeId voter) {
        return machine.disk().wasWiped()
                ? cluster.network().carriesRenewalsInFirstNetwork(machine.id(), voter)
                : cluster.network().carriesRenewals(machine.id(), voter);
    }

    private static boolean answers(SimAgent agent) {
        return agent.machine().isAwake() && agent.machine().agent().isResponsive();
    }

    /** An operator may fence a node that is well, shorten the leases, or force a quorum. */
    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        long until = cluster.world().kernel().now() + AFTERMATH;
        for (Ensemble.Changed change : changed) {
            if (change.after() instanceof NodeRecord node) {
                displaced.remove(node.id());
                if (Namesakes.isCopy(node.home())) {
                    displaced.add(node.id());
                }
            }
            if (change.after() instanceof NodeRecord node
                    && node.fencing() == FencingState.FENCING
                    && !node.fencingProof().isEmpty()) {
                of(node.id()).excusedUntil = until;
            } else if (change.after() instanceof ClusterSettings settings
                    && (!settings.lease().equals(terms)
                            || settings.forcedQuorum().isPresent())) {
                terms = settings.lease();
                allExcusedUntil = until;
            }
        }
    }

    @Override
    void executes(VmId vm, NodeId host, boolean isExecuting, String why, boolean isUnforeseen) {
        long now = cluster.world().kernel().now();
        if (!isExecuting
                && !isUnforeseen
                && BY_LEASE.contains(why)
                && now > Math.max(allExcusedUntil, of(host).excusedUntil)) {
            broken(vm + " on " + host + " " + why + ", although the host was never out of touch for more than "
                    + terms.blip().toMillis() + " ms; " + cluster.console().describe(host));
        }
    }
}
