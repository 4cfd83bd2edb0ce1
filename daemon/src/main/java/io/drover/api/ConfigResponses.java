package io.drover.api;

import io.drover.coordination.codec.PlacementCodec;
import io.drover.coordination.codec.PolicyCodec;
import io.drover.engine.coordinator.status.RuleStates;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.AffinityRule;
import io.drover.proto.v1.GetConfigResponse;
import io.drover.proto.v1.RuleStatus;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Builds the response that lists the cluster's settings, its rules and the status of each rule. Pure. */
public final class ConfigResponses {
    private ConfigResponses() {}

    public static GetConfigResponse of(ClusterView view) {
        Map<String, RuleStates.Broken> broken = RuleStates.broken(view).stream()
                .collect(Collectors.toMap(each -> each.rule().name(), Function.identity(), (one, same) -> one));
        GetConfigResponse.Builder answer = GetConfigResponse.newBuilder()
                .addAllSettings(SettingNames.of(view.settings()))
                .addAllRacks(PlacementCodec.toProto(view.settings().placement().racks()));
        view.settings().maintenance().map(PlacementCodec::toProto).ifPresent(answer::setMaintenance);
        for (AffinityRule rule : view.settings().rules()) {
            RuleStatus.Builder status = RuleStatus.newBuilder().setRule(PolicyCodec.toProto(rule));
            RuleStates.Broken state = broken.get(rule.name());
            if (state == null) {
                status.setHolds(true);
            } else {
                status.setWhere(state.where()).setWhy(state.why());
            }
            answer.addRules(status);
        }
        return answer.build();
    }
}
