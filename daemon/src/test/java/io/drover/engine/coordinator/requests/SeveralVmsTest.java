package io.drover.engine.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SeveralVmsTest {
    /** The VMs start in the order sql, app, web. */
    private static ClusterModel chain() {
        ClusterModel cluster = ClusterModel.of(2)
                .running("web", "hv1", 1)
                .running("app", "hv1", 1)
                .running("sql", "hv2", 1);
        cluster.ask(Requests.set("app", "startAfter", "sql"));
        cluster.ask(Requests.set("web", "startAfter", "app"));
        return cluster.ticks(1);
    }

    private static List<Request> each(Function<String, Request> request, String... vms) {
        return Stream.of(vms).map(request).toList();
    }

    @Test
    void startsComeInTheStartOrderWhateverTheCallerNamesFirst() {
        assertThat(SeveralVms.inWaves(chain().view(), each(Requests::start, "web", "sql", "app")))
                .containsExactly(each(Requests::start, "sql", "app", "web"));
    }

    @Test
    void aShutdownWaitsForTheVmsThatStartAfterIt() {
        assertThat(SeveralVms.inWaves(chain().view(), each(Requests::stop, "sql", "web", "app")))
                .containsExactly(each(Requests::stop, "web"), each(Requests::stop, "app"), each(Requests::stop, "sql"));
    }

    @Test
    void aShutdownAlsoWaitsAcrossAVmThatStaysOn() {
        assertThat(SeveralVms.inWaves(chain().view(), each(Requests::stop, "sql", "web")))
                .containsExactly(each(Requests::stop, "web"), each(Requests::stop, "sql"));
    }

    @Test
    void turningOffWaitsForNothingAndAnUnknownVmKeepsItsPart() {
        List<Request> parts = each(Requests::turnOff, "sql", "nobody", "web");

        assertThat(SeveralVms.inWaves(chain().view(), parts)).containsExactly(parts);
    }

    @Test
    void aPreviewGivesTheSameRoomOnlyOnce() {
        ClusterModel cluster = ClusterModel.of(2)
                .running("a", "hv1", 25)
                .running("b", "hv1", 25)
                .running("c", "hv2", 25);
        List<Request> both = each(vm -> Requests.migrateTo(vm, "hv2"), "a", "b");

        assertThat(SeveralVms.preview(cluster.view(), both.subList(1, 2)))
                .extracting(SeveralVmsTest::moves)
                .containsExactly(1);
        assertThat(SeveralVms.preview(cluster.view(), both))
                .extracting(SeveralVmsTest::moves)
                .containsExactly(1, 0);
        assertThat(cluster.operations()).isEmpty();
    }

    private static int moves(Verdict preview) {
        return switch (preview) {
            case Verdict.Planned planned -> planned.plan().moves().size();
            case Verdict.Accepted accepted -> accepted.plan().moves().size();
            default -> 0;
        };
    }
}
