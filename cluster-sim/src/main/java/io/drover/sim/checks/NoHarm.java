package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.VoterSet;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.LeaseTerms;
import io.drover.sim.shell.Namesakes;
import io.drover.sim.shell.SimAgent;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.GuestEvent;
import io.drover.sim.world.HypervisorCalls;
import io.drover.sim.world.Machine;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * No guest is paused or turned off for its lease unless its host was out of touch with the voters for longer than a
 * blip, and has not had its lease back since. This goes by what the world did to the host and to its renewals, not by what
 * its agent believed.
 */
final class NoHarm extends Invariant {
    private static final long SECOND = 1_000_000_000L;

    private static final long POLL_EVERY = SECOND / 10;

    /** A shorter time in touch may fall between two renewals, or not suffice for a new agent to learn who votes. */
    private static final long IN_TOUCH = 3 * SECOND / 2;

    /** How long the cause of an excuse can have effects. */
    private static final long AFTERMATH = 30 * SECOND;

    /** A host that is in touch again may have to rejoin and wait for its voters, and no longer than this. */
    private static final long REJOIN = 90 * SECOND;

    /** A watchdog process has noticed that its agent is absent after this many renewal intervals. */
    private static final int NOTICED = 5;

    private final Map<NodeId, Contact> contacts = new HashMap<>();

    /** The nodes whose names another machine has taken. Their own hosts are no members, and are not asked. */
    private final Set<NodeId> displaced = new HashSet<>();

    private LeaseTerms terms;
    private Optional<Lengthening> lengthened = Optional.empty();
    private long lookedAt;
    private long strayed;

    /** A longer lease, and since when all hosts can have read of it. */
    private record Lengthening(long at, Duration interruptionBefore) {}

    /** One host's contact with the voters, in virtual time. */
    private static final class Contact {
        /** Since when it is in touch; empty if it is not. */
        private Optional<Long> since = Optional.of(-IN_TOUCH);

        private long lastSure;
        private boolean hasRenewed;

        /** When its agent last held the lease, and from which voters. */
        private long renewedAt;

        private VoterSet renewedBy = VoterSet.NONE;

        /** When it was last out of touch for longer than a blip; empty once its lease is back. */
        private Optional<Long> outageAt = Optional.empty();

        /** Until when the calls that it made during that outage may take effect. */
        private long callsEndAt = -1;

        private final Map<Excuse, Long> excusedUntil = new EnumMap<>(Excuse.class);
    }

    NoHarm(SimCluster cluster, Judgements judgements) {
        super("no harm", cluster, judgements);
        this.terms = cluster.terms();
    }

    private Contact of(NodeId node) {
        return contacts.computeIfAbsent(node, _ -> new Contact());
    }

    /** A lost renewal may count for less than the time between two looks, if another way opens just after it. */
    void lookIfRenewalStrayed(long now) {
        if (cluster.network().strayedRenewals() != strayed) {
            strayed = cluster.network().strayedRenewals();
            followAll(now);
        }
    }

    @Override
    void poll(long now) {
        if (now - lookedAt >= POLL_EVERY) {
            lookedAt = now;
            followAll(now);
        }
    }

    private void followAll(long now) {
        if (lengthened.isPresent() && cluster.agents().stream().anyMatch(this::cannotReadLongerLease)) {
            lengthened = lengthened.map(change -> new Lengthening(now, change.interruptionBefore()));
        }
        Set<NodeId> granting = granting();
        for (Machine machine : cluster.world().machines()) {
            Contact contact = of(machine.id());
            // A history begins with running guests and no leases, which no real cluster does.
            contact.hasRenewed = contact.hasRenewed || cluster.isRenewing(machine.id());
            if (cluster.isRenewing(machine.id())) {
                contact.renewedAt = now;
                contact.renewedBy = cluster.agent(machine.id()).orElseThrow().voters();
            } else if (!machine.mayWatchdogStandIn()
                    // A watchdog process does not renew for an empty host, which may still receive a guest before its
                    // lease ends.
                    || !machine.hypervisor().hasGuestsInMemory()
                    || !machine.disk().isWell()
                    || machine.disk().wasWiped()
                    || machine.agent().isResponsive()) {
                contact.renewedBy = VoterSet.NONE;
            }
            boolean isInTouch = isInTouch(machine, granting) || isWatchdogInTouch(contact, machine, granting, now);
            follow(contact, machine, contact.hasRenewed && isInTouch, now);
        }
    }

    /** Settings travel only through ZooKeeper. */
    private boolean cannotReadLongerLease(SimAgent agent) {
        return agent.terms().duration().compareTo(terms.duration()) < 0
                && !agent.store().canConnect();
    }

    private void follow(Contact contact, Machine machine, boolean isInTouch, long now) {
        contact.since = isInTouch ? Optional.of(contact.since.orElse(now)) : Optional.empty();
        if (now - contact.since.orElse(now) >= IN_TOUCH) {
            contact.lastSure = now;
        } else if (contact.since.orElse(now) - contact.lastSure
                > terms.toleratedInterruption().toNanos()) {
            contact.outageAt = Optional.of(now);
        } else if (hasMissedLengthening(contact, now)) {
            // A slow host pauses a guest after it is in touch again.
            contact.excusedUntil.put(
                    Excuse.LEASE_LENGTHENED, machine.hypervisor().calls().lastEnd());
        }
        if (contact.outageAt.isPresent()) {
            HypervisorCalls calls = machine.hypervisor().calls();
            // A watchdog process that hung through the outage learns of it only when it continues, and pauses the
            // guests then.
            long watchdogEndsAt = machine.isWatchdogLost() ? now + calls.longestPausingTime() : 0;
            contact.callsEndAt = Math.max(contact.callsEndAt, Math.max(calls.lastEnd(), watchdogEndsAt) + SECOND);
            boolean isBack = contact.lastSure == now
                    && !machine.isWatchdogLost()
                    && machine.mayRunGuests()
                    && cluster.isRenewing(machine.id())
                    && isClear(machine);
            contact.outageAt = contact.outageAt.filter(at -> !isBack && now - at < REJOIN);
        }
    }

    /**
     * A node that was suspected during its outage loses the lease that it has regained, and rejoins. Its record is clear
     * before the agent has the answer, while what is left of the revoked lease still runs out.
     */
    private boolean isClear(Machine machine) {
        long joined = cluster.agent(machine.id()).map(SimAgent::incarnation).orElse(0L);
        return cluster.world()
                .ensemble()
                .truth(RecordKey.of(machine.id()))
                .filter(node -> node.fencing() == FencingState.CLEAR && node.incarnation() == joined)
                .isPresent();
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
            if (missing > 0
                    && granting.contains(voter)
                    && cluster.agent(voter).orElseThrow().knowsEraOf(voters)
                    && reaches(machine, voter)) {
                missing--;
            }
        }
        return missing == 0;
    }

    /** A watchdog process knows only the voters of its agent, and casts its own host's vote. */
    private boolean isWatchdogInTouch(Contact contact, Machine machine, Set<NodeId> granting, long now) {
        VoterSet voters = contact.renewedBy;
        return now - contact.renewedAt > NOTICED * terms.renewEvery().toNanos()
                && cluster.world()
                        .ensemble()
                        .truth(RecordKey.VOTERS)
                        .filter(stored -> stored.version() == voters.version())
                        .isPresent()
                && voters.members().stream()
                                .filter(voter -> voter.equals(machine.id())
                                        || (granting.contains(voter) && reaches(machine, voter)))
                                .count()
                        >= voters.majority();
    }

    /** A host with a new disk learns a voter's further addresses only from an answer in the first network. */
    private boolean reaches(Machine machine, NodeId voter) {
        boolean knowsOneWay = machine.disk().wasWiped() && !cluster.knowsFurtherWay(machine.id(), voter);
        boolean isWayOpen = knowsOneWay
                ? cluster.network().carriesRenewalsInFirstNetwork(machine.id(), voter)
                : cluster.network().carriesRenewals(machine.id(), voter);
        return isWayOpen
                && !cluster.cannotFind(machine.id(), voter)
                && !cluster.network().isRenewalAstray(machine.id(), voter);
    }

    private static boolean answers(SimAgent agent) {
        return agent.machine().isAwake() && agent.machine().agent().isResponsive();
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        long until = cluster.world().kernel().now() + REJOIN;
        for (Ensemble.Changed change : changed) {
            if (change.after() instanceof NodeRecord node) {
                changed(node, until);
            } else if (change.after() instanceof ClusterSettings settings) {
                boolean isNewlyForced = settings.forcedQuorum().isPresent()
                        && !(change.before() instanceof ClusterSettings before
                                && before.forcedQuorum().equals(settings.forcedQuorum()));
                if (isNewlyForced) {
                    contacts.values().forEach(contact -> contact.excusedUntil.put(Excuse.QUORUM_FORCED, until));
                }
                if (settings.lease().duration().compareTo(terms.duration()) > 0) {
                    noteLengthening();
                }
                terms = settings.lease();
            }
        }
    }

    /** A host that has missed one may miss the next too. */
    private void noteLengthening() {
        long now = cluster.world().kernel().now();
        Duration before = lengthened
                .filter(last -> now - last.at() <= REJOIN)
                .map(last -> TimeOrder.shorter(last.interruptionBefore(), terms.toleratedInterruption()))
                .orElse(terms.toleratedInterruption());
        lengthened = Optional.of(new Lengthening(now, before));
    }

    private void changed(NodeRecord node, long until) {
        displaced.remove(node.id());
        if (Namesakes.isCopy(node.home())) {
            displaced.add(node.id());
        }
        boolean isFailing = cluster.machine(node.id()).isFailing();
        if (node.fencing() == FencingState.FENCING && (!node.fencingProof().isEmpty() || isFailing)) {
            of(node.id()).excusedUntil.put(Excuse.FENCED_ALIVE, until);
        }
    }

    @Override
    void executes(VmId vm, NodeId host, boolean isExecuting, GuestEvent why, boolean isUnforeseen) {
        if (isExecuting
                || !why.isBy(GuestEvent.Source.SELF_FENCING)
                || excuses(Excuse.LATE_TURN_OFF, isUnforeseen && why == GuestEvent.ENDED_WITH_LEASE)) {
            return;
        }
        long now = cluster.world().kernel().now();
        Contact contact = of(host);
        if (contact.outageAt.isPresent() || now <= contact.callsEndAt) {
            judges();
        } else if (contact.excusedUntil.entrySet().stream()
                        .noneMatch(excuse -> excuses(excuse.getKey(), now <= excuse.getValue()))
                && !excuses(Excuse.LEASE_LENGTHENED, hasMissedLengthening(contact, now))) {
            broken(vm + " on " + host + " " + why + ", although the host was never out of touch for more than "
                    + terms.toleratedInterruption().toMillis() + " ms; "
                    + cluster.console().describe(host));
        }
    }

    /** The news has to reach the host, and the longer promise the disks of its voters. Until then the old blip counts. */
    private boolean hasMissedLengthening(Contact contact, long now) {
        return lengthened
                .filter(change -> contact.lastSure - change.at() <= AFTERMATH
                        && now - contact.lastSure > change.interruptionBefore().toNanos())
                .isPresent();
    }
}
