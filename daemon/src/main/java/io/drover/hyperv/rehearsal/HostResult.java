package io.drover.hyperv.rehearsal;

import io.drover.hyperv.failover.Rehearsed;
import java.time.Instant;

/**
 * What a rehearsal has shown of a host.
 *
 * @param share see {@link io.drover.model.vm.Shares#of}
 * @param build the host's version of Windows then
 * @param detail what has gone wrong; empty if nothing has
 */
public record HostResult(String share, String build, Rehearsed outcome, Instant at, String detail) {}
