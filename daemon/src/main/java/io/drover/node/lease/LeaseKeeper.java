package io.drover.node.lease;

import io.drover.engine.lease.LeaseHolder;
import io.drover.model.LeaseState;
import io.drover.model.LeaseTerms;
import io.drover.model.NodeId;
import io.drover.model.VoterSet;
import io.drover.node.guard.GuardPage;
import io.drover.node.port.Alarm;
import io.drover.node.port.Disk;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import io.drover.node.port.NodeObserver;
import io.drover.node.port.VoterCalls;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this node's lease. Asks all voters again and again, counts their promises, and tells the end of the lease to the
 * guard before it tells anybody else. Public methods may be called by any thread.
 *
 * <p>From its start until the node has joined it renews the lease of the incarnation before, if the host has not been
 * started since: so an agent that is merely restarted lets go of nothing, even while the coordination service is away.
 */
public final class LeaseKeeper {

    private static final Duration TIDY = Duration.ofSeconds(30);

    private final Loop loop;
    private final LocalVoter desk;
    private final VoterAccess access;
    private final GuardPage page;
    private final GuardNotes guard;
    private final ReleaseEstimate release;
    private final Disk disk;
    private final Log log;
    private final NodeObserver observer;
    private final DoubleSupplier chance;
    private final Alarm stateChange;
    private final RenewalCalls renewals;
    private final PlannedAbsence absence;

    // On the lease's loop only.
    private LeaseHolder holder;
    private final long lastIncarnation;
    private Disk.LeaseRecord kept;
    private LeaseState told = LeaseState.NONE;
    private boolean toldHoldMark;
    private Loop.@Nullable Repeated renewing;

    /** What was promised to incarnations before this one counts no more. */
    private boolean isEarlierOver;

    private boolean hasJoined;

    private volatile LeaseCount count;
    private volatile boolean isSlow;
    private volatile boolean completesMajority;

    private volatile LeaseTerms terms;
    private volatile Runnable onChange = () -> {};

    /**
     * A keeper that does nothing before {@link #start}.
     *
     * @param loop for the lease alone
     * @param desk this node as a voter
     * @param access this node's and all other voters
     * @param page where the guard reads the end of the lease
     * @param kept what was on the disk at the start
     * @param chance from 0 to 1, 1 not included
     */
    public LeaseKeeper(
            Loop loop,
            LocalVoter desk,
            VoterAccess access,
            GuardPage page,
            Disk disk,
            Disk.LeaseRecord kept,
            Log log,
            NodeObserver observer,
            DoubleSupplier chance) {
        this.loop = loop;
        this.desk = desk;
        this.access = access;
        this.page = page;
        this.guard = new GuardNotes(page);
        this.release = new ReleaseEstimate(page);
        this.disk = disk;
        this.kept = kept;
        this.lastIncarnation = kept.lastIncarnation();
        this.log = log;
        this.observer = observer;
        this.chance = chance;
        this.renewals = new RenewalCalls(loop, access, log, observer, this::voters);
        this.absence = new PlannedAbsence(loop, this::askAll);
        this.stateChange = new Alarm(loop, this::check);
        this.holder = new LeaseHolder(kept.incarnation(), kept.terms(), kept.voters());
        this.terms = kept.terms();
        this.toldHoldMark = page.isHeld();
        guard.terms(kept.terms());
        LeaseMoments left =
                page.read().map(found -> LeaseMoments.of(found, kept.terms())).orElse(LeaseMoments.NONE);
        this.count = new LeaseCount(holder.incarnation(), LeaseMoments.NONE, left, false);
    }

    /** Begins to renew. */
    public void start() {
        page.setStopped(false);
        loop.execute(this::askAll);
        // Not all nodes at the same moment.
        long first = (long) (kept.terms().renewEvery().toNanos() * chance.getAsDouble());
        loop.after(Duration.ofNanos(first), this::renewAgainAndAgain);
        loop.every(TIDY, () -> noted("tidy", desk.tidy()));
    }

    private void renewAgainAndAgain() {
        if (renewing != null) {
            renewing.cancel();
        }
        renewing = loop.every(holder.terms().renewEvery(), this::renew);
        renew();
    }

    /** Asks all voters now, beside the times at which it does so by itself. */
    public void renew() {
        loop.execute(() -> {
            askAll();
            boolean isSet = page.isHeld();
            if (isSet != toldHoldMark) {
                toldHoldMark = isSet;
                onChange.run();
            }
        });
    }

    /** Calls back, on the lease's loop, when anything may have changed. Replaces the one before. */
    public void onChange(Runnable next) {
        onChange = next;
    }

    /** The node has joined: it asks as this incarnation from now on. */
    public void joined(long later) {
        if (later == 1) {
            desk.isNew();
        }
        loop.execute(() -> {
            LeaseMoments left = count.inherited().orLater(count.own());
            holder = new LeaseHolder(later, holder.terms(), holder.voters());
            holder.releaseTakes(release.now());
            keep(kept.joined(later));
            hasJoined = true;
            isEarlierOver = false;
            count = new LeaseCount(later, LeaseMoments.NONE, left, false);
            counted();
            askAll();
        });
    }

    /** The records name these voters. This node learns of them also as a voter. */
    public void votersAre(VoterSet found) {
        loop.execute(() -> learn(found));
        noted("keep the voters", desk.learn(found));
    }

    /** Something new is known about how long it takes to let go of the guests: it is begun that much earlier. */
    public void letsGo(Consumer<ReleaseEstimate> news) {
        loop.execute(() -> {
            news.accept(release);
            releaseChanged();
        });
    }

    private void releaseChanged() {
        holder.releaseTakes(release.now());
        isSlow = release.isTooLongFor(holder.terms(), loop.nanos());
        counted();
    }

    /** Why this node should be given no more guests: letting go of those that it has takes longer than a lease leaves. */
    public Optional<String> tooSlowToLetGo() {
        return isSlow ? Optional.of("needs longer to pause its VMs than lease.duration allows") : Optional.empty();
    }

    /**
     * The cluster's settings have these terms.
     *
     * @param longest by which somebody may still go
     */
    public void termsAre(LeaseTerms next, LeaseTerms longest) {
        desk.longestLeaseIs(longest.duration());
        loop.execute(() -> {
            LeaseTerms before = holder.terms();
            if (!next.equals(before)) {
                holder.termsAre(next);
                keep(kept.with(next));
                guard.terms(next);
                releaseChanged();
                if (!next.renewEvery().equals(before.renewEvery()) && renewing != null) {
                    renewAgainAndAgain();
                }
            }
        });
        noted("keep the length of leases", desk.termsAre(next).thenRun(() -> loop.execute(() -> terms = next)));
    }

    /** Nodes are reached there; those that are not among them, where they were before. */
    public void addressesAre(Map<NodeId, String> found) {
        loop.execute(() -> {
            Disk.LeaseRecord next = kept.with(found);
            if (!next.equals(kept)) {
                access.addressesAre(next.addresses());
                keep(next);
            }
        });
    }

    /** By which this node goes, as a voter too. */
    public LeaseTerms terms() {
        return terms;
    }

    /** How the node stands to its lease now, by this moment's clock. */
    public LeaseState state() {
        return count.own().state(loop.nanos());
    }

    /** The same for one incarnation: {@link LeaseState#NONE} before this one has been promised anything. */
    public LeaseState state(long incarnation) {
        return count.state(incarnation, loop.nanos());
    }

    /** Whether a voter has said that it promises an incarnation nothing more. */
    public boolean isRevoked(long incarnation) {
        return count.isRevoked(incarnation);
    }

    /** Time until the lease ends; negative if it has, empty if there is none. */
    public Optional<Duration> left() {
        return count.left(loop.nanos());
    }

    /** What is left of the lease of the process or incarnation before the given one; empty if nothing is. */
    public Optional<InheritedTimes> inherited(long incarnation) {
        return count.inherited(incarnation, loop.nanos());
    }

    /**
     * By how much the clock by which this node decides is ahead of the time of most voters; negative: behind it. Zero if it is
     * right, and while that is not known. Leases do not go by it.
     */
    public Duration clockAhead() {
        return renewals.clockAhead();
    }

    /** The voters by which it counts. On the lease's loop. */
    public VoterSet voters() {
        return holder.voters();
    }

    /** As which it asks. */
    public long incarnation() {
        return count.incarnation();
    }

    /** With which an agent of this data folder had joined last when this one was started; 0: none had. */
    public long lastIncarnation() {
        return lastIncarnation;
    }

    /** Whether paused guests are held by the lease and not by a person. */
    public boolean isHoldMarkSet() {
        return page.isHeld();
    }

    /** Sets or clears that mark. It survives the end of this process. */
    public void setHoldMark(boolean isSet) {
        page.setHeld(isSet);
        loop.execute(() -> toldHoldMark = isSet);
    }

    private void askAll() {
        // Timers stood still while the host was suspended; the lease did not.
        check();
        learn(desk.voters());
        judgeOwnVote();
        if (holder.incarnation() > 0 && !holder.isRevoked()) {
            LeaseHolder asking = holder;
            for (NodeId voter : asking.voters().members()) {
                renewals.ask(
                        voter, asking, isEarlierOver, (renewed, sentAt) -> answered(asking, voter, sentAt, renewed));
            }
        }
    }

    private void judgeOwnVote() {
        long since = loop.nanos() - lately(holder.terms()).toNanos();
        completesMajority = holder.needs(access.self(), since);
    }

    private static Duration lately(LeaseTerms terms) {
        return terms.renewEvery().multipliedBy(3);
    }

    /** Takes an answer into account, if it is to the lease that is still the present one. */
    private void answered(LeaseHolder asking, NodeId voter, long sentAt, VoterCalls.Renewed renewed) {
        if (asking != holder) {
            return;
        }
        if (renewed.granted()) {
            holder.granted(voter, sentAt, renewed.promised());
            counted();
            left().ifPresent(absence::renewed);
        } else if (renewed.revoked()) {
            boolean isNews = !holder.isRevoked();
            holder.revoked();
            counted();
            if (isNews) {
                log.detail(() -> "incarnation " + holder.incarnation() + " is revoked: another one has to join");
                onChange.run();
            }
        } else if (renewed.voters().version() > holder.voters().version()) {
            learn(renewed.voters());
            askAll();
        }
    }

    private void learn(VoterSet found) {
        if (found.version() > holder.voters().version()) {
            holder.learned(found);
            keep(kept.with(holder.voters()));
            counted();
        }
    }

    /** The end of the lease may be another one: the guard is told first, for it acts when this process does not. */
    private void counted() {
        LeaseMoments own = LeaseMoments.of(holder);
        // What was promised to an agent that was stopped in order lives for long. Who counts on it no more says so.
        isEarlierOver |= hasJoined && own.state(loop.nanos()) == LeaseState.HELD;
        LeaseMoments inherited = isEarlierOver ? own : count.inherited();
        LeaseMoments before = count.own();
        guard.end(holder, own.orLater(inherited), loop.nanos());
        judgeOwnVote();
        count = new LeaseCount(holder.incarnation(), own, inherited, holder.isRevoked());
        // Further answers to the same round prolong it by next to nothing.
        long step = holder.terms().renewEvery().toNanos() / 2;
        if (before.exists() && own.endsAt() - before.endsAt() > step) {
            observer.leaseRenewed(Duration.ofNanos(before.endsAt() - loop.nanos()));
        }
        check();
    }

    /** Tells a change of state, and comes back when the next one is due. */
    private void check() {
        long now = loop.nanos();
        LeaseState state = count.own().state(now);
        if (state != told) {
            told = state;
            guard.end(holder, count.own().orLater(count.inherited()), now);
            onChange.run();
        }
        count.own().changesAt(now).ifPresent(stateChange::set);
    }

    private void keep(Disk.LeaseRecord next) {
        kept = next;
        disk.keep(next);
    }

    /** Whether the voters that live would be no majority without this node, and another node counts on one. */
    public boolean isVoteNeeded() {
        // The desk is asked now: another node may have renewed there since this one last did.
        return completesMajority && desk.isNeeded(lately(terms), PlannedAbsence.ABSENCE_LEFT);
    }

    /**
     * Has the voters promise for {@link PlannedAbsence#ABSENCE}, so that guests go on until the next agent comes.
     *
     * @return ends once a majority has; never, if none does
     */
    public CompletionStage<Void> goAway() {
        CompletableFuture<Void> promised = new CompletableFuture<>();
        loop.execute(() -> absence.begin(holder, promised));
        return promised;
    }

    private void noted(String what, CompletionStage<Void> done) {
        var unused = done.whenComplete((nothing, failure) -> {
            if (failure != null) {
                log.detail(() -> "voter: cannot " + what + ": " + failure);
            }
        });
    }
}
