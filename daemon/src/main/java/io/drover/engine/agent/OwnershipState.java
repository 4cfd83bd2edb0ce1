package io.drover.engine.agent;

import io.drover.model.BackOff;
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
    String trouble = "";

    /** The import that was requested last; null if there was none. */
    @Nullable
    DefinitionImport requestedImport;

    /** The copy that the next start may import once the record names it; null if that start must make one first. */
    @Nullable
    DefinitionCopy copy;

    /** The copy has had its one {@link GuestCall.Kind#PREPARE_IMPORT}. */
    boolean isPreparationTried;

    final ClosingAttempts closing = new ClosingAttempts();

    final StartRetry startRetry = new StartRetry();

    final DefinitionSearch search = new DefinitionSearch();

    /** Until when the coordinator's order holds to move the configuration away from another host's registration. */
    Instant separationWantedUntil = Instant.MIN;

    final Repetition separations = new Repetition(new BackOff(Duration.ofMinutes(1), Duration.ofHours(6)));
    final Repetition tidying = new Repetition(new BackOff(Duration.ofSeconds(20), Duration.ofHours(6)));

    /** When the guest was restarted without a record of its crash. */
    final List<Instant> unrecordedRestarts = new ArrayList<>();

    /** When a crash was noticed that {@link ReportedCrashes} have yet to deal with; null if there is none. */
    @Nullable
    Instant crashedAt;

    /** When a guest that went off during a job counts as crashed; {@link Instant#MAX} if there is none. */
    Instant crashIsSureAt = Instant.MAX;

    /** Since when another host is to hand over the guest's saved memory; {@link Instant#MAX} if none was. */
    Instant awaitsMemorySince = Instant.MAX;

    /** The guest is saved on request, and the wait for its handover has begun. */
    boolean isSaveSeen;

    /** A paused guest has been resumed once, so that it could shut down. */
    boolean isResumedToShutDown;

    /** The guest has been registered here, so the registration is not stale. */
    boolean isRegisteredAnew;
}
