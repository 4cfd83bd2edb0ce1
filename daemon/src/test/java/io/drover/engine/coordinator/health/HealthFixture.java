package io.drover.engine.coordinator.health;

import io.drover.api.StatusResponses;
import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.status.Diagnosis;
import io.drover.engine.coordinator.status.Validation;
import io.drover.model.problem.Fault;
import io.drover.model.report.ShareReach;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;

/** Five hosts that reach one share, and a VM on each of the first three. */
abstract class HealthFixture {
    static final String SHARE = "/vms";
    static final ShareReach QUICK = ShareReach.reachedIn(Duration.ofMillis(2));

    final ClusterModel cluster = ClusterModel.of(5);

    @BeforeEach
    void fill() {
        cluster.settings(cluster.settings().upToDate());
        cluster.hosts().values().forEach(host -> host.reaches(SHARE, QUICK));
        cluster.running(onShare("a"), "hv1")
                .running(onShare("b"), "hv2")
                .running(onShare("c"), "hv3")
                .ticks(2);
    }

    static VmSpec onShare(String name) {
        return Specs.of(name, 4).withDisks(List.of(new DiskSpec(SHARE + "/" + name + ".img", "raw")));
    }

    void set(String name, String value) {
        cluster.settings(
                ClusterSettings.SETTINGS.with(cluster.settings(), ClusterSettings.SETTINGS.parse(Map.of(name, value))));
    }

    List<String> problems() {
        return StatusResponses.of(cluster.view(), key -> Optional.empty()).getProblemsList();
    }

    List<String> faults() {
        return Diagnosis.of(cluster.view(), Validation.of(cluster.view()), vm -> Optional.empty()).problems().stream()
                .map(Fault::key)
                .toList();
    }
}
