package io.drover.runtime.hostsetup;

import io.drover.config.MigrationNetwork;
import io.drover.config.MigrationSettings;
import io.drover.config.SettingDifference;
import io.drover.config.WantedSettings;
import io.drover.model.Finding;
import io.drover.proto.v1.HostChange;
import io.drover.proto.v1.HostChangeState;
import io.drover.proto.v1.HostFinding;
import io.drover.proto.v1.HostFindingState;
import io.drover.proto.v1.HostMigrationSettings;
import io.drover.proto.v1.HostNetwork;

/** Converts findings to the CLI's message types. */
final class HostForms {
    private HostForms() {}

    static HostMigrationSettings form(MigrationSettings settings) {
        HostMigrationSettings.Builder form = HostMigrationSettings.newBuilder()
                .setEnabled(settings.isEnabled())
                .setAuthentication(WantedSettings.word(settings.authentication()))
                .setPerformance(WantedSettings.word(settings.performance()))
                .setMigrations(settings.migrations())
                .setStorageMigrations(settings.storageMigrations());
        for (MigrationNetwork each : settings.networks()) {
            form.addNetworks(HostNetwork.newBuilder().setSubnet(each.subnet()).setPriority((int) each.priority()));
        }
        return form.build();
    }

    static HostChange form(SettingDifference difference, HostChangeState state) {
        return HostChange.newBuilder()
                .setSetting(difference.setting())
                .setIs(difference.is())
                .setWanted(difference.wanted())
                .setState(state)
                .build();
    }

    static HostFinding form(Finding<String> finding) {
        return HostFinding.newBuilder()
                .setCheck(finding.kind())
                .setHost(finding.subject())
                .setTarget(finding.peer().orElse(""))
                .setState(
                        switch (finding.effect()) {
                            case NONE -> HostFindingState.HOST_FINDING_STATE_OK;
                            case WARNS -> HostFindingState.HOST_FINDING_STATE_WARNING;
                            case DEFEATS, BLOCKS -> HostFindingState.HOST_FINDING_STATE_BLOCKED;
                            case UNCHECKED -> HostFindingState.HOST_FINDING_STATE_UNKNOWN;
                        })
                .setText(finding.text())
                .setRemedy(finding.remedy())
                .build();
    }
}
