package io.drover.engine.agent;

import io.drover.model.BackOff;
import io.drover.model.TimeOrder;
import io.drover.model.vm.DefinitionImport;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a node has noticed since the VM last changed owners. These facts are independent, and end together. */
final class OwnershipState {
    /** The paths of a copied definition. They are equal if the source itself is to be imported. */
    record DefinitionCopy(String source, String target) {}

    /** The VM's current problem on this node, for people; empty if it has none. */
    private String trouble = "";

    /** The import that was requested last; null if there was none. */
    private @Nullable DefinitionImport requestedImport;

    /** The copy that the next start may import once the record names it; null if that start must make one first. */
    private @Nullable DefinitionCopy copy;

    /** The copy has had its one {@link GuestCall.Kind#PREPARE_IMPORT}. */
    private boolean isPreparationTried;

    final ClosingAttempts closing = new ClosingAttempts();

    final StartRetry startRetry = new StartRetry();

    final DefinitionSearch search = new DefinitionSearch();

    /** Until when the coordinator's order holds to move the configuration away from another host's registration. */
    private Instant separationWantedUntil = Instant.MIN;

    final Repetition separations = new Repetition(new BackOff(Duration.ofMinutes(1), Duration.ofHours(6)));
    final Repetition tidying = new Repetition(new BackOff(Duration.ofSeconds(20), Duration.ofHours(6)));

    /** When the guest was restarted without a record of its crash. */
    final List<Instant> unrecordedRestarts = new ArrayList<>();

    /** When a crash was noticed that {@link ReportedCrashes} have yet to deal with; null if there is none. */
    private @Nullable Instant crashedAt;

    /** When a guest that went off during a job counts as crashed; {@link Instant#MAX} if there is none. */
    private Instant crashIsSureAt = Instant.MAX;

    /** Since when another host is to hand over the guest's saved memory; {@link Instant#MAX} if none was. */
    private Instant awaitsMemorySince = Instant.MAX;

    /** The guest is saved on request, and the wait for its handover has begun. */
    private boolean isSaveSeen;

    /** A paused guest has been resumed once, so that it could shut down. */
    private boolean isResumedToShutDown;

    /** The guest has been registered here, so the registration is not stale. */
    private boolean isRegisteredAnew;

    void troubleEnded() {
        trouble = "";
    }

    void ranInto(String problem) {
        trouble = problem;
    }

    /** Forgets the copy, which serves one start only. */
    void startEnded() {
        copy = null;
    }

    void definitionCopied(String source, String target) {
        copy = new DefinitionCopy(source, target);
    }

    void resumeRequested(boolean isToShutDown) {
        isResumedToShutDown = isToShutDown;
    }

    void importRequested(DefinitionImport request) {
        requestedImport = request;
    }

    void crashNoticed(Instant now) {
        crashedAt = now;
    }

    void crashDealtWith() {
        crashedAt = null;
    }

    void preparationTried() {
        isPreparationTried = true;
    }

    void guestRegistered() {
        isRegisteredAnew = true;
    }

    void saveObserved(boolean isSavedToLeave) {
        isSaveSeen = isSavedToLeave;
    }

    /** Notes that the start waits for saved memory from another host. The first such moment counts. */
    void memoryAwaited(Instant now) {
        awaitsMemorySince = TimeOrder.earlier(awaitsMemorySince, now);
    }

    /** Notes that the guest is off during a job. The earliest deadline counts. */
    void crashSuspected(Instant sureAt) {
        crashIsSureAt = TimeOrder.earlier(crashIsSureAt, sureAt);
    }

    void crashRuledOut() {
        crashIsSureAt = Instant.MAX;
    }

    void separationOrdered(Instant until) {
        separationWantedUntil = until;
    }

    String trouble() {
        return trouble;
    }

    @Nullable
    DefinitionImport requestedImport() {
        return requestedImport;
    }

    @Nullable
    DefinitionCopy copy() {
        return copy;
    }

    boolean isPreparationTried() {
        return isPreparationTried;
    }

    Instant separationWantedUntil() {
        return separationWantedUntil;
    }

    @Nullable
    Instant crashedAt() {
        return crashedAt;
    }

    Instant crashIsSureAt() {
        return crashIsSureAt;
    }

    Instant awaitsMemorySince() {
        return awaitsMemorySince;
    }

    boolean isSaveSeen() {
        return isSaveSeen;
    }

    boolean isResumedToShutDown() {
        return isResumedToShutDown;
    }

    boolean isRegisteredAnew() {
        return isRegisteredAnew;
    }
}
