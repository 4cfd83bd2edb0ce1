package io.drover.model.report;

import io.drover.model.settings.FeatureLevel;
import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * What a host and its agent can do.
 *
 * @param featureLevel the highest {@link FeatureLevel} that the agent knows
 * @param keepsSavedGuests whether saved guests cannot leave its host, so that a quick migration restarts them
 * @param transport the hypervisor and transport of its migrations
 * @param runsQemu whether the node runs QEMU guests, whose machines are on record
 * @param hasRegistrations whether its host registers VMs whose files are on shares, as Hyper-V does
 * @param updatesHost whether its configuration names the commands that update and reboot its host
 */
@RecordBuilder
public record AbilityReport(
        HostAbilities host,
        int featureLevel,
        boolean keepsSavedGuests,
        String transport,
        boolean runsQemu,
        boolean hasRegistrations,
        boolean updatesHost)
        implements AbilityReportBuilder.With {}
