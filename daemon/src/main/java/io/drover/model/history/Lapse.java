package io.drover.model.history;

import io.drover.model.event.OutageCause;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Optional;

/**
 * A time in which a coordinator found a VM down, or did not see it.
 *
 * @param until empty if it lasts to the end of its shift
 * @param host where the VM was when it began; may be empty
 * @param backOn where the VM worked again; empty if the lapse ended otherwise
 * @param hostAliveUntil for unseen time: the host's last sign of life, before which it cannot have failed
 */
@RecordBuilder
public record Lapse(
        String vm,
        Instant since,
        Optional<Instant> until,
        OutageCause cause,
        String host,
        String backOn,
        Optional<Instant> hostAliveUntil)
        implements VmFact, LapseBuilder.With {}
