package io.drover.api;

import io.drover.codec.IntegrationCodec;
import io.drover.codec.PlacementCodec;
import io.drover.codec.PolicyCodec;
import io.drover.engine.coordinator.requests.RollingUpdateOrders;
import io.drover.engine.coordinator.status.RuleStates;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.SettingTable;
import io.drover.model.vm.VmSpec;
import io.drover.platform.messages.RollingUpdateCodec;
import io.drover.platform.messages.Times;
import io.drover.platform.messages.UpdateHistoryCodec;
import io.drover.proto.v1.GetConfigResponse;
import io.drover.proto.v1.IntegrationRecord;
import io.drover.proto.v1.RuleStatus;
import io.drover.proto.v1.Setting;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Builds the response that lists the cluster's settings, its rules and the status of each rule. Pure. */
public final class ConfigResponses {
    private ConfigResponses() {}

    public static GetConfigResponse of(ClusterView view) {
        Map<String, RuleStates.Broken> broken = RuleStates.broken(view).stream()
                .collect(Collectors.toMap(each -> each.rule().name(), Function.identity(), (one, same) -> one));
        GetConfigResponse.Builder answer = GetConfigResponse.newBuilder()
                .addAllSettings(described(ClusterSettings.SETTINGS, ClusterSettings.SETTINGS.values(view.settings())))
                .addAllVmSettings(described(VmSpec.SETTINGS, Map.of()))
                .addAllIntegrations(IntegrationCodec.toProto(view.settings().integrations()))
                .addAllNotPatched(WindowsClusters.withoutAgent(view))
                .addAllUpdateOrder(RollingUpdateOrders.defaultOrder(view).stream()
                        .map(NodeId::value)
                        .toList())
                .addAllRacks(PlacementCodec.toProto(view.settings().placement().racks()));
        view.settings()
                .rollingUpdateRun()
                .ifPresent(run -> answer.setMaintenance(RollingUpdateCodec.toProto(run))
                        .setMaintenanceLead(
                                RollingUpdateCodec.toProto(view.settings().rollingUpdateLead())));
        new RollingUpdateState(view).nextWindow().ifPresent(span -> answer.setNextWindow(Times.toProto(span.from())));
        for (NodeId host : new RollingUpdateState(view).hosts()) {
            answer.addHostUpdates(UpdateHistoryCodec.toProto(
                    host, view.settings().updateHistory().of(host)));
        }
        for (AffinityRule rule : view.settings().rules()) {
            RuleStatus.Builder status = RuleStatus.newBuilder().setRule(PolicyCodec.toProto(rule));
            RuleStates.Broken state = broken.get(rule.name());
            if (state == null) {
                List<VmId> unknown = rule.vms().stream()
                        .filter(vm -> !view.vms().containsKey(vm))
                        .toList();
                status.setHolds(true)
                        .addAllUnknownVms(unknown.stream().map(VmId::value).toList());
            } else {
                status.setWhere(state.where()).setWhy(state.why());
            }
            answer.addRules(status);
        }
        return answer.build();
    }

    /** Only a backup needs the secrets, even in their encrypted form. */
    static GetConfigResponse withoutSecrets(GetConfigResponse whole) {
        GetConfigResponse.Builder answer = whole.toBuilder();
        answer.getIntegrationsBuilderList().forEach(IntegrationRecord.Builder::clearEncryptedSecrets);
        return answer.build();
    }

    private static List<Setting> described(SettingTable<?> table, Map<String, Object> values) {
        return table.all().stream()
                .map(setting -> Setting.newBuilder()
                        .setName(setting.name())
                        .setValue(Optional.ofNullable(values.get(setting.name()))
                                .map(setting::format)
                                .orElse(""))
                        .setDefaultValue(setting.defaultText())
                        .setLabel(setting.label())
                        .setTerm(setting.term())
                        .setMeaning(setting.meaning())
                        .addAllChoices(setting.choices())
                        .setListOf(setting.listOf())
                        .build())
                .toList();
    }
}
