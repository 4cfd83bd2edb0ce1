package io.drover.hyperv.testfailover;

import io.drover.hyperv.failover.TestedAbility;
import java.time.Instant;

/**
 * What a test failover has shown of a host.
 *
 * @param share see {@link io.drover.model.vm.Shares#of}
 * @param build the host's version of Windows then
 * @param detail what has gone wrong; empty if nothing has
 */
public record HostResult(String share, String build, TestedAbility outcome, Instant at, String detail) {}
