package io.drover.engine.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.FeatureLevel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A dry run names what a change replaces, and what will move because of it. */
class PreviewsTest {
    private final ClusterModel cluster =
            ClusterModel.of(2).running("web", "hv1", 1).running("db", "hv1", 1).ticks(20);

    private List<String> effects(Request dryRun) {
        return ((Verdict.Planned) cluster.ask(dryRun)).effects();
    }

    @Test
    void aListNamesWhatItDropsAndTakesNamesWithCommas() {
        cluster.settings(cluster.settings().withFeatureLevel(FeatureLevel.NEWEST))
                .running("ERP, Test", "hv2", 1);
        cluster.ask(Requests.set("web", "startAfter", "db"));

        assertThat(effects(new Request.SetVm(
                        Requests.DRY_RUN, new VmId("web"), new TreeMap<>(Map.of("startAfter", "\"ERP, Test\"")))))
                .containsExactly("web has new settings: startAfter=\"ERP, Test\" (in place of db): maintenance");
    }

    @Test
    void aStopIsRefusedInItsPreviewTooWhileTheClusterIsStartingAgain() {
        cluster.settings(cluster.settings().withFeatureLevel(FeatureLevel.NEWEST));
        OperationId stop = cluster.begin(new Request.StopCluster(Requests.ADMIN, Optional.empty()));
        cluster.ask(new Request.CancelOperation(Requests.ADMIN, stop));

        assertThat(cluster.refused(new Request.StopCluster(Requests.DRY_RUN, Optional.empty()))
                        .why())
                .isEqualTo("it is just starting again");
    }

    @Test
    void anEnforcedRuleNamesTheMoveThatFollows() {
        AffinityRule apart =
                new AffinityRule("apart", AffinityRule.Kind.SEPARATE, List.of(new VmId("web"), new VmId("db")), true);

        assertThat(effects(new Request.Configure(
                        Requests.DRY_RUN, settings -> settings.withRules(List.of(apart)), "a rule")))
                .anyMatch(effect -> effect.endsWith("would then move live to hv2"));
    }
}
