package io.drover.node.lease;

import io.drover.engine.lease.LeaseHolder;
import io.drover.engine.watchdog.Deadlines;
import io.drover.model.NodeId;
import io.drover.model.node.LeaseState;
import io.drover.model.node.NodeHome;
import io.drover.model.node.RenewalNote;
import io.drover.model.node.VoterPath;
import io.drover.model.node.VoterSet;
import io.drover.model.settings.LeaseTerms;
import io.drover.node.port.Alarm;
import io.drover.node.port.Disk;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import io.drover.node.port.NodeObserver;
import io.drover.node.port.VoterCalls;
import io.drover.node.watchdog.WatchdogPage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Maintains this node's lease. It polls all voters, counts their promises, and always publishes the end of the lease to
 * the watchdog process first. Public methods are thread-safe.
 *
 * <p>Until the node joins, the keeper renews the previous incarnation's lease, unless the host has rebooted since. An
 * agent restart therefore causes no self-fencing, even while the coordination service is down. Between two agents, and
 * while this one hangs, {@link StandIn} renews.
 */
public final class LeaseKeeper {

    private static final Duration TIDY = Duration.ofSeconds(30);

    private final Loop loop;
    private final LocalVoter localVoter;
    private final VoterAccess access;
    private final WatchdogPage page;
    private final WatchdogNotes watchdog;
    private final Disk disk;
    private final Log log;
    private final DoubleSupplier chance;
    private final Alarm stateChange;
    private final RenewalCalls renewals;
    private final PlannedAbsence absence;
    private final OwnVote vote;
    private final StandInPermit permit;

    // Confined to the lease's loop.
    private LeaseHolder holder;
    private final long lastIncarnation;
    private volatile Disk.LeaseRecord kept;
    private LeaseState told = LeaseState.NONE;
    private boolean toldHoldMark;
    private Loop.@Nullable Repeated renewing;

    /** Whether promises to earlier incarnations have stopped counting. */
    private boolean isEarlierOver;

    private boolean hasJoined;

    /** The earliest incarnation that has joined and held a lease since the host booted; 0 if another process's did. */
    private volatile long firstOfBoot;

    /** How many guests the lease covers on this host. */
    private int guests;

    private volatile LeaseCount count;
    private volatile Duration requestedLength = Duration.ZERO;

    private volatile LeaseTerms terms;
    private volatile Runnable onChange = () -> {};

    /**
     * Creates a keeper that is idle until {@link #start}.
     *
     * @param loop a loop dedicated to the lease
     * @param localVoter this node's voter
     * @param access reaches all voters, including this node's
     * @param page where the watchdog process reads the end of the lease
     * @param kept the record found on disk at startup
     * @param chance supplies random numbers in [0, 1)
     */
    public LeaseKeeper(
            Loop loop,
            LocalVoter localVoter,
            VoterAccess access,
            WatchdogPage page,
            Disk disk,
            Disk.LeaseRecord kept,
            Log log,
            NodeObserver observer,
            DoubleSupplier chance) {
        this.loop = loop;
        this.localVoter = localVoter;
        this.access = access;
        this.page = page;
        this.watchdog = new WatchdogNotes(page);
        // Guests are polled only after the join, but those of this boot's last agent are running already.
        this.guests = kept.incarnation() == 0
                ? 0
                : disk.protectedGuests().map(list -> list.entries().size()).orElse(0);
        this.disk = disk;
        this.kept = kept;
        this.lastIncarnation = kept.lastIncarnation();
        this.log = log;
        this.chance = chance;
        this.renewals = new RenewalCalls(
                loop,
                access.routes(),
                log,
                observer,
                this::voters,
                new VoterPaths(kept.furtherPaths(), paths -> keep(this.kept.with(paths))));
        this.absence = new PlannedAbsence(loop, this::askAll);
        this.vote = new OwnVote(access.self(), localVoter);
        this.stateChange = new Alarm(loop, this::check);
        this.permit = new StandInPermit(page, loop.nanos());
        localVoter.lendVoteTo(page.standIn());
        boolean renewsLast = kept.incarnation() != 0 && !permit.isUsedUp(loop.nanos());
        // The watchdog process hears of a join before the voters do, and the disk may be slower than both.
        long incarnation = renewsLast ? Math.max(kept.incarnation(), watchdog.incarnation()) : 0;
        this.holder = new LeaseHolder(incarnation, kept.terms(), kept.voters());
        this.terms = kept.terms();
        this.toldHoldMark = page.isHeld();
        watchdog.terms(kept.terms());
        this.count = LeaseCount.inheriting(holder.incarnation(), watchdog.inherited(kept.terms()));
        this.firstOfBoot = count.inherited().exists() ? 0 : Long.MAX_VALUE;
    }

    /** Starts renewing, for the agent with this folder and host. */
    public void start(NodeHome home) {
        renewals.noteIs(RenewalNote.joining(home));
        page.setStopped(false);
        loop.execute(this::askAll);
        // Add jitter so that nodes do not all renew at once.
        long first = (long) (kept.terms().renewEvery().toNanos() * chance.getAsDouble());
        loop.after(Duration.ofNanos(first), this::renewAgainAndAgain);
        loop.every(TIDY, () -> noted("tidy", localVoter.tidy()));
    }

    private void renewAgainAndAgain() {
        if (renewing != null) {
            renewing.cancel();
        }
        renewing = loop.every(holder.terms().renewEvery(), this::renew);
        renew();
    }

    /** Renews with all voters now, in addition to the schedule. */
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

    /** Replaces the listener that runs on the lease's loop when anything may have changed. */
    public void onChange(Runnable next) {
        onChange = next;
    }

    /** Switches renewals to the incarnation the node has joined as. */
    public void joined(long later) {
        if (later == 1) {
            localVoter.isNew();
        }
        loop.execute(() -> {
            keep(kept.joined(later));
            hasJoined = true;
            renewAs(later);
        });
    }

    /**
     * Renews the lease under which this host's guests run, for an agent that has lost its data folder and with it the
     * incarnation. The watchdog process still knows it. Does nothing if that is another one, or if the agent renews already.
     *
     * @param recorded the incarnation that the records have for this very host
     */
    public void resume(long recorded) {
        loop.execute(() -> {
            if (holder.incarnation() == 0 && watchdog.incarnation() == recorded) {
                // The next agent may start while the records cannot be read.
                keep(kept.joined(recorded));
                renewAs(recorded);
            }
        });
    }

    /** Returns whether guests run under a lease that nobody renews until {@link #resume} or {@link #joined}. */
    public boolean isUnattended() {
        long now = loop.nanos();
        LeaseCount current = currentCount();
        return current.incarnation() == 0 && current.inherited().state(now) == LeaseState.HELD;
    }

    private void renewAs(long incarnation) {
        adoptExtension();
        LeaseMoments left = count.inherited().orLater(count.own());
        holder = new LeaseHolder(incarnation, holder.terms(), holder.voters());
        holder.allowanceIs(allowance());
        isEarlierOver = false;
        count = LeaseCount.inheriting(incarnation, left);
        counted();
        askAll();
    }

    /** Passes the voter set from the records to the lease and to this node's voter. */
    public void votersAre(VoterSet found) {
        loop.execute(() -> learn(found));
        noted("save the voters", localVoter.learn(found));
    }

    /** Sets how many guests the lease covers on this host. With more of them, it is longer. */
    public void guestsAre(int number) {
        loop.execute(() -> {
            if (number != guests) {
                guests = number;
                updateLength();
            }
        });
    }

    private void updateLength() {
        holder.allowanceIs(allowance());
        requestedLength = holder.wanted();
        counted();
    }

    private Duration allowance() {
        return holder.terms().timeToPause(guests).minus(holder.terms().pauseBefore());
    }

    /**
     * Applies the terms from the cluster settings.
     *
     * @param longest the longest terms that may still be in use
     */
    public void termsAre(LeaseTerms next, LeaseTerms longest) {
        localVoter.longestLeaseIs(longest.duration());
        loop.execute(() -> {
            LeaseTerms before = holder.terms();
            if (!next.equals(before)) {
                holder.termsAre(next);
                keep(kept.with(next));
                watchdog.terms(next);
                updateLength();
                if (!next.renewEvery().equals(before.renewEvery()) && renewing != null) {
                    renewAgainAndAgain();
                }
            }
        });
        noted("save the lease duration", localVoter.termsAre(next).thenRun(() -> loop.execute(() -> terms = next)));
    }

    /** Takes the address at which a node last joined, unless this host knows one. */
    public void addressWas(NodeId node, String address) {
        loop.execute(() -> {
            if (!kept.addresses().containsKey(node)) {
                addressesAre(Map.of(node, address));
            }
        });
    }

    /** Updates node addresses. Nodes missing from the map keep their old address. */
    public void addressesAre(Map<NodeId, String> found) {
        loop.execute(() -> {
            Disk.LeaseRecord next = kept.with(found);
            if (!next.equals(kept)) {
                access.addressesAre(next.addresses());
                keep(next);
            }
        });
    }

    /** Returns the length of the lease that this node asks for; zero until it has asked. */
    public Duration requestedLength() {
        return requestedLength;
    }

    /** Returns the terms this node and its voter use. */
    public LeaseTerms terms() {
        return terms;
    }

    /** Returns the lease state at the current clock time. */
    public LeaseState state() {
        long now = loop.nanos();
        return currentCount().own().state(now);
    }

    /** Returns an incarnation's lease state, which is {@link LeaseState#NONE} before its first promise. */
    public LeaseState state(long incarnation) {
        long now = loop.nanos();
        return currentCount().state(incarnation, now);
    }

    /** Returns whether a voter has reported the incarnation as revoked. */
    public boolean isRevoked(long incarnation) {
        return count.isRevoked(incarnation);
    }

    /** Returns the time left on the lease: negative if it has ended, empty if there is none. */
    public Optional<Duration> left() {
        return currentCount().left(loop.nanos());
    }

    /** Returns whether no incarnation before this one has joined and held a lease since the host booted. */
    public boolean isFirstOfBoot(long incarnation) {
        return incarnation <= firstOfBoot;
    }

    /** Returns the remainder, if any, of the lease of the process or incarnation before the given one. */
    public Optional<InheritedTimes> inherited(long incarnation) {
        return currentCount().inherited(incarnation, loop.nanos());
    }

    /**
     * Returns how far this node's decision clock is ahead of most voters' time; negative if it is behind. Zero means
     * correct or unknown. Leases do not use that clock.
     */
    public Duration clockAhead() {
        return renewals.clockAhead();
    }

    /** Returns how far this host's wall clock is ahead of most voters'; zero if it is correct or unknown. */
    public Duration skew() {
        return renewals.skew();
    }

    /** Sets what the voters are told with each renewal. */
    public void noteIs(RenewalNote note) {
        renewals.noteIs(note);
    }

    /** Returns the ways to voters that should work, and on which renewals get no answer. */
    public List<VoterPath> brokenPaths() {
        return renewals.brokenPaths();
    }

    /** Returns where voters have answered in further networks. */
    public List<VoterPath> furtherPaths() {
        return renewals.furtherPaths();
    }

    /** Returns the voters whose promises count. */
    public VoterSet voters() {
        return kept.voters();
    }

    Instant recordsSince() {
        return localVoter.recordsSince();
    }

    /** Returns the version of the voter set that the lease relies on; 0 until this incarnation has had a lease. */
    public long votersVersion() {
        return count.votersVersion();
    }

    /** Returns the incarnation the node renews as. */
    public long incarnation() {
        return count.incarnation();
    }

    /** Returns the last incarnation that joined from this data folder before this agent started, or 0 if none. */
    public long lastIncarnation() {
        return lastIncarnation;
    }

    /** Returns whether paused guests were paused because of the lease rather than by an operator. */
    public boolean isHoldMarkSet() {
        return page.isHeld();
    }

    /** See {@link WatchdogPage#checkLateReturn}. */
    boolean checkLateReturn() {
        return page.read().map(told -> page.checkLateReturn(told, loop)).orElse(false);
    }

    /** Returns the memory shared with the watchdog process, for notes about guests. Only this class writes the lease to it. */
    public WatchdogPage page() {
        return page;
    }

    /** Sets or clears the hold mark, which outlives this process. */
    public void setHoldMark(boolean isSet) {
        page.setHeld(isSet);
        loop.execute(() -> toldHoldMark = isSet);
    }

    private void askAll() {
        // Timers stop while the host is suspended, but the lease keeps running out.
        check();
        learn(localVoter.voters());
        // This also writes the deadlines, by which the watchdog process knows that the agent runs.
        updateLength();
        vote.judge(holder, loop.nanos());
        if (holder.incarnation() > 0 && !holder.isRevoked()) {
            LeaseHolder asking = holder;
            for (NodeId voter : asking.voters().members()) {
                renewals.ask(
                        voter, asking, isEarlierOver, (renewed, sentAt) -> answered(asking, voter, sentAt, renewed));
            }
        }
    }

    /** Handles a voter's answer, unless the lease has been replaced since the request. */
    private void answered(LeaseHolder asking, NodeId voter, long sentAt, VoterCalls.Renewed renewed) {
        if (asking != holder) {
            return;
        }
        if (renewed.granted() && !hasOutdatedVoters()) {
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

    /**
     * Whether the previous agent knew a later era of voters than it left on disk. The cluster cannot revoke what the
     * voters of an earlier era promise. A join reads the current ones.
     */
    private boolean hasOutdatedVoters() {
        return !hasJoined && holder.voters().era() < page.votersEra();
    }

    private void learn(VoterSet found) {
        if (found.version() > holder.voters().version()) {
            if (hasJoined || found.era() > page.votersEra()) {
                page.setVotersEra(found.era());
            }
            holder.learned(found);
            keep(kept.with(holder.voters()));
            counted();
        }
    }

    /** Recomputes the end of the lease. The watchdog process is notified first, because it acts if this process does not. */
    private void counted() {
        adoptExtension();
        permit.renew(holder.voters(), loop.nanos());
        LeaseMoments own = LeaseMoments.of(holder);
        // Promises to a cleanly stopped agent last a long time, so report when they are no longer relied on.
        isEarlierOver |= hasJoined && own.state(loop.nanos()) == LeaseState.HELD;
        if (isEarlierOver && holder.incarnation() < firstOfBoot) {
            firstOfBoot = holder.incarnation();
        }
        LeaseMoments inherited = isEarlierOver ? own : count.inherited();
        LeaseMoments before = count.own();
        if (!watchdog.end(holder, own.orLater(inherited), loop::nanos)) {
            counted();
            return;
        }
        vote.judge(holder, loop.nanos());
        long votersVersion = isEarlierOver ? holder.votersVersion() : 0;
        count = new LeaseCount(holder.incarnation(), own, inherited, holder.isRevoked(), votersVersion);
        renewals.noteExtension(before, own, holder.terms());
        check();
    }

    /** Reports a state change and schedules a check for the next one. */
    private void check() {
        adoptExtension();
        long now = loop.nanos();
        LeaseState state = count.own().state(now);
        if (state != told) {
            if (!watchdog.end(holder, count.own().orLater(count.inherited()), loop::nanos)) {
                check();
                return;
            }
            told = state;
            onChange.run();
        }
        count.own().changesAt(now).ifPresent(stateChange::set);
    }

    /**
     * After a hang, other threads may ask before the lease's loop has seen what the watchdog process has obtained. For a state, read
     * the clock first, or a hang between the two would show a renewed lease as expired.
     */
    private LeaseCount currentCount() {
        // In this order, because the loop updates the count before its write cancels the extension.
        return page.standIn().extended().map(this::countWith).orElse(count);
    }

    private LeaseCount countWith(Deadlines extended) {
        return count.extended(extended.incarnation(), LeaseMoments.of(extended, kept.terms()));
    }

    /** Must precede each write of the deadlines. */
    private void adoptExtension() {
        watchdog.takeExtension().ifPresent(extended -> {
            count = countWith(extended);
            permit.wasUsed(loop.nanos());
            if (extended.incarnation() == holder.incarnation()) {
                holder.extendedTo(extended.killAt());
            }
        });
    }

    private void keep(Disk.LeaseRecord next) {
        kept = next;
        disk.keep(next);
    }

    /**
     * Returns whether the live voters need this node for a majority that another node relies on.
     *
     * @param leaving the nodes whose agents are stopping too, and whose votes cannot be counted on
     */
    public boolean isVoteNeeded(Set<NodeId> leaving) {
        return vote.isNeeded(terms, leaving);
    }

    /**
     * Requests promises for {@link PlannedAbsence#ABSENCE}, so that guests run until the next agent starts.
     *
     * @return a stage that completes once a majority has promised, and never otherwise
     */
    public CompletionStage<Void> goAway() {
        CompletableFuture<Void> promised = new CompletableFuture<>();
        loop.execute(() -> absence.begin(holder, promised));
        return promised;
    }

    /** Tells the voters whether this node is about to go without guests. None then stays for it, or counts on it. */
    public void setLeavingEmpty(boolean isLeaving) {
        renewals.setLeavingEmpty(isLeaving);
    }

    /** Keeps the watchdog process from renewing after this agent, whose end the cluster expects. */
    public void needsNoStandIn() {
        permit.withdraw();
    }

    private void noted(String what, CompletionStage<Void> done) {
        var _ = done.whenComplete((nothing, failure) -> {
            if (failure != null) {
                log.detail(() -> "voter: cannot " + what + ": " + failure);
            }
        });
    }
}
