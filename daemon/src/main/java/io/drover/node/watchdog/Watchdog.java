package io.drover.node.watchdog;

import io.drover.engine.watchdog.Deadlines;
import io.drover.engine.watchdog.Deadlines.Duty;
import io.drover.engine.watchdog.WatchdogDuty;
import io.drover.engine.watchdog.WatchdogRules;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.node.port.AsyncRestraint;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Polls the deadlines and carries out the decisions of {@link WatchdogRules}. All guests are handled concurrently, so none
 * waits for another. Runs on its own loop.
 */
public final class Watchdog {
    /** The time between two listings while no guest has to be paused, or while the hypervisor is away. */
    public static final Duration REST = Duration.ofSeconds(1);

    /** The time between two listings while guests are being paused. A host may serve few calls at once. */
    private static final Duration BUSY = Duration.ofMillis(100);

    /** For so long after the lease has ended, a start or a resume that it still allowed may take effect. */
    private static final Duration AFTERMATH = Duration.ofSeconds(5);

    private static final Duration REHEARSE_EVERY = Duration.ofSeconds(10);

    /** After this long without a list of the guests, the watchdog process goes by the last one. */
    private static final Duration LISTING_OVERDUE = Duration.ofMillis(400);

    private final Loop loop;
    private final WatchdogPage page;
    private final AsyncRestraint restraint;
    private final WatchdogFeeder feeder;
    private final String version;
    private final Log log;
    private final LeaseTurnOff turnOff;
    private final WatchdogRules rules = new WatchdogRules();
    private final WatchdogDuty duties;

    private Duty before = Duty.NONE;

    /** The number of the pending list request, or 0 if there is none. */
    private long listing;

    private long lists;
    private long listedAt;
    private long listVersion;
    private boolean isActDue;
    private boolean isListingBroken;

    /** Whether guests are only paused although the lease has ended, because nobody was there to do it in time. */
    private boolean isLate;

    /** The guests of the last listing that succeeded, however old. */
    private List<VmId> lastListed = List.of();

    /** When a listing last showed that no guest runs; empty if none has since the lease was valid. */
    private Optional<Long> stoodAt = Optional.empty();

    /** When this process last found that guests must not run; empty if it has found since that they may. */
    private volatile Optional<Long> fencingSeenAt = Optional.empty();

    private volatile boolean isEnding;

    /** The guests in memory, as last listed while the list mattered. Empty means unknown. */
    private volatile Optional<List<VmId>> guests = Optional.empty();

    /**
     * Creates a watchdog process.
     *
     * @param hardwareWatchdog fed while the lease is valid, and while it is known that no guest runs
     * @param watchdogTimeout the time from the last feed to the host reset
     * @param version this program's version, which the agent checks
     */
    public Watchdog(
            Loop loop,
            WatchdogPage page,
            AsyncRestraint restraint,
            HardwareWatchdog hardwareWatchdog,
            Duration watchdogTimeout,
            String version,
            Log log) {
        this.loop = loop;
        this.page = page;
        this.restraint = restraint;
        this.version = version;
        this.log = log;
        this.turnOff = LeaseTurnOff.ofWatchdog(loop, page, restraint, log);
        this.feeder = new WatchdogFeeder(page, hardwareWatchdog, watchdogTimeout, this::tell);
        // Read now: the agent's disk may be wiped before the first poll.
        this.duties = new WatchdogDuty(page.read());
    }

    /** Starts polling. */
    public void start(Duration every) {
        loop.every(every, this::poll);
    }

    /** Returns whether an agent or, as far as is known, any guest is left to guard. Thread-safe. */
    public boolean isNeeded() {
        return !page.isStopped() || hasGuests();
    }

    /** Returns true if guests are in memory or that is unknown. Thread-safe. */
    public boolean hasGuests() {
        return guests.filter(List::isEmpty).isEmpty();
    }

    /** Prepares for exit: from now on guests are listed regardless of the lease. Thread-safe. */
    public void end() {
        isEnding = true;
    }

    /** Polls once. */
    public void poll() {
        long now = loop.nanos();
        page.setBeat(now, version);
        page.read().ifPresent(found -> adopt(found, now));
        Duty duty = checkDuty(now);
        boolean isNewDuty = duty != before;
        if (isNewDuty) {
            // Do not wait for a list that was requested while the lease was valid.
            listing = 0;
            duties.deadlines().ifPresent(rules::deadlinesAre);
            tell(duty);
            before = duty;
        }
        if (duties.isLeaseValid(now)) {
            feeder.leaseLives(duties.deadlines(), now);
        }
        if (duty == Duty.NONE) {
            rules.forget();
            stoodAt = Optional.empty();
        } else {
            if (listing != 0 && now - listedAt >= LISTING_OVERDUE.toNanos()) {
                goByLastListing();
            }
            // A slow list request must not delay action on guests that are already known.
            act();
            // A hardware watchdog may not wait for the next listing.
            if (rules.allStand()
                    && stoodAt.filter(at -> now - at < 2 * REST.toNanos()).isPresent()) {
                feeder.feed();
            }
        }
        // While the lease is valid, the guest list only matters if this process is to exit. Listing occasionally keeps
        // connections open and code paths warm, so the answer is fast when it does matter.
        boolean matters = duty != Duty.NONE || page.isStopped() || isEnding;
        if (!matters) {
            guests = Optional.empty();
        }
        long newest = page.listVersion();
        boolean isNews = lists == 0 || newest != listVersion || (isNewDuty && matters);
        if (listing == 0
                && (isNews
                        || now - listedAt
                                >= timeBetweenListings(duty, matters, now).toNanos())) {
            listVersion = newest;
            list(matters);
        }
    }

    private void adopt(Deadlines next, long now) {
        if (duties.deadlines()
                .filter(last -> page.isSuccession(last.incarnation(), next.incarnation()))
                .isPresent()) {
            duties.readSuccessor(next, now);
        } else {
            duties.read(next, page.killTime(), now);
        }
    }

    private Duration timeBetweenListings(Duty duty, boolean matters, long now) {
        if (!matters) {
            return REHEARSE_EVERY;
        }
        boolean isFencing = duty != Duty.NONE
                && duties.deadlines()
                        .filter(lease -> now - lease.killAt() < AFTERMATH.toNanos())
                        .isPresent();
        boolean mayRun = duty != Duty.NONE && !isListingBroken && !rules.allStand();
        return isFencing || mayRun || isEnding ? BUSY : REST;
    }

    private Duty checkDuty(long now) {
        Optional<Deadlines> lease = duties.deadlines();
        isLate = lease.isPresent() && page.checkLateReturn(lease.get(), loop) && !duties.isLeaseValid(now);
        Duty duty = isLate ? Duty.HOLD : duties.at(now);
        fencingSeenAt = duty == Duty.NONE ? Optional.empty() : Optional.of(now);
        return duty;
    }

    /** A pause that wakes from a stall may run before the next poll, which may find the lease valid again. Thread-safe. */
    private boolean mayPause() {
        return fencingSeenAt.filter(at -> loop.nanos() - at < REST.toNanos()).isPresent();
    }

    private void tell(Duty duty) {
        switch (duty) {
            case NONE -> tell(Severity.INFO, "the lease is valid again");
            case HOLD -> {
                String end = isLate ? "ended while the agent and the watchdog process were absent" : "is about to end";
                String why = duties.isLeaseValid(loop.nanos()) ? "may have been interrupted" : end;
                tell(Severity.WARNING, "the lease " + why + ": running guests are paused");
            }
            case KILL -> tell(Severity.WARNING, "the lease has ended: guests that still run are turned off");
            case CLEAR -> tell(Severity.WARNING, "the lease has ended long ago: paused guests are saved");
        }
    }

    private void tell(Severity severity, String text) {
        log.tell(Reason.of(severity, EventKind.GUARD, "guard", text));
    }

    private void list(boolean matters) {
        long number = ++lists;
        listing = number;
        listedAt = loop.nanos();
        long askedAt = listedAt;
        loop.when(restraint.guests(), (found, failure) -> {
            if (listing != number) {
                return;
            }
            listing = 0;
            guests = failure == null && matters ? Optional.of(List.copyOf(found.keySet())) : Optional.empty();
            if (failure != null) {
                if (!isListingBroken) {
                    tell(Severity.WARNING, "the guests cannot be listed: " + failure.getMessage());
                }
                isListingBroken = true;
                goByLastListing();
                return;
            }
            isListingBroken = false;
            lastListed = List.copyOf(found.keySet());
            if (duties.at(loop.nanos()) != Duty.NONE) {
                listed(found, askedAt);
            }
        });
    }

    private void goByLastListing() {
        if (duties.at(loop.nanos()) != Duty.NONE) {
            // The last listing lacks guests that started after it, and a new watchdog process may never have had one.
            Set<VmId> unlisted = wereSeenStopped() ? Set.of() : restraint.foundByProcess();
            rules.assume(Stream.concat(lastListed.stream(), unlisted.stream())
                    .distinct()
                    .toList());
        }
    }

    /** Returns whether a watchdog process has seen all guests stopped since this lease ended. Its successor keeps their memory. */
    private boolean wereSeenStopped() {
        long stillAt = page.stillAt();
        return stillAt != 0
                && loop.nanos() - stillAt >= 0
                && duties.deadlines()
                        .filter(lease -> stillAt - lease.killAt() >= 0)
                        .isPresent();
    }

    private void listed(Map<VmId, CompletionStage<Boolean>> found, long askedAt) {
        rules.listed(List.copyOf(found.keySet()), askedAt);
        found.forEach((vm, answer) -> loop.when(answer, (executes, failure) -> {
            rules.found(vm, failure == null ? Optional.of(executes) : Optional.empty(), askedAt);
            if (failure != null) {
                log.detail(() -> "vm " + vm + ": " + failure.getMessage());
            }
            actSoon();
        }));
        actSoon();
    }

    /** Batches answers that arrive together. */
    private void actSoon() {
        if (!isActDue) {
            isActDue = true;
            loop.execute(() -> {
                isActDue = false;
                act();
                if (duties.at(loop.nanos()) != Duty.NONE && rules.allStand()) {
                    duties.guestsHaveStopped();
                    page.setStillAt(loop.nanos());
                    stoodAt = Optional.of(loop.nanos());
                }
            });
        }
    }

    private void act() {
        long now = loop.nanos();
        List<WatchdogRules.Act> acts = rules.acts(checkDuty(now), now);
        if (acts.stream()
                        .anyMatch(act -> act instanceof WatchdogRules.Act.Hold || act instanceof WatchdogRules.Act.Save)
                && !page.isHeld()) {
            page.setHeld(true);
        }
        acts.forEach(this::carryOut);
    }

    private void carryOut(WatchdogRules.Act act) {
        VmId vm = act.vm();
        switch (act) {
            case WatchdogRules.Act.Hold _ ->
                loop.when(
                        restraint.hold(vm, this::mayPause), (done, failure) -> held(vm, Optional.ofNullable(failure)));
            case WatchdogRules.Act.End end ->
                loop.when(
                        end.isForDisks() ? turnOff.forItsDisks(vm) : turnOff.ifRunning(vm, () -> !rules.stands(vm)),
                        (outcome, failure) -> {
                            if (failure == null) {
                                ended(vm, outcome);
                            } else {
                                notEnded(vm, failure);
                            }
                        });
            case WatchdogRules.Act.Save _ ->
                loop.when(restraint.save(vm), (done, failure) -> saved(vm, Optional.ofNullable(failure)));
            case WatchdogRules.Act.ReadRequest _ ->
                loop.when(
                        restraint.request(vm),
                        (token, failure) -> rules.requestRead(
                                vm, failure == null ? Optional.of(token) : Optional.empty(), loop.nanos()));
        }
    }

    private void saved(VmId vm, Optional<Throwable> failure) {
        if (failure.isPresent()) {
            rules.notSaved(vm, loop.nanos());
            log.detail(() -> "vm " + vm + " stays paused: " + failure.get().getMessage());
            return;
        }
        page.setHeld(true);
        page.noteHeld(vm);
        tell(Severity.WARNING, "vm " + vm + " is saved, because the lease has ended long ago");
    }

    private void held(VmId vm, Optional<Throwable> failure) {
        if (failure.isPresent()) {
            rules.notHeld(vm);
            log.detail(
                    () -> "vm " + vm + " could not be paused: " + failure.get().getMessage());
            return;
        }
        // The agent may have regained its lease and cleared the mark while the host was pausing this guest.
        page.setHeld(true);
        page.noteHeld(vm);
        page.setPaused(vm);
        rules.held(vm, loop.nanos());
        actSoon();
        tell(
                Severity.WARNING,
                "vm " + vm + " is paused, because the node's lease is expiring and the agent has not paused it");
    }

    private void ended(VmId vm, LeaseTurnOff.Outcome outcome) {
        switch (outcome) {
            case SENT -> rules.ended(vm, loop.nanos());
            case NOT_RUNNING -> rules.spared(vm, loop.nanos());
            case WITHDRAWN -> rules.notEnded(vm, loop.nanos());
        }
    }

    private void notEnded(VmId vm, Throwable failure) {
        if (!rules.isKillFailing(vm)) {
            tell(Severity.ERROR, "vm " + vm + " could not be turned off: " + failure.getMessage());
        }
        rules.notEnded(vm, loop.nanos());
    }

    /**
     * Stops guarding cleanly. The watchdog stays armed while there are guests, because nothing else would stop them and
     * the next watchdog process will feed it in time. Thread-safe.
     */
    public void release() {
        if (hasGuests()) {
            tell(
                    Severity.WARNING,
                    "the watchdog process stops while guests are running, so the hardware watchdog stays"
                            + " armed until that process starts again");
            return;
        }
        feeder.release();
    }
}
