package io.drover.engine.coordinator.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.requests.AwaitedReports;
import io.drover.engine.coordinator.requests.Request;
import io.drover.model.settings.FailbackMode;
import io.drover.model.vm.GuestState;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class AwaitedReportsTest {
    static Stream<Request> moves() {
        return Stream.of(
                Requests.migrateTo("vm1", "hv2"),
                Requests.drain("hv1"),
                Requests.evacuate("hv1"),
                Requests.resume("hv2", FailbackMode.IMMEDIATE),
                new Request.Balance(Requests.ADMIN));
    }

    @ParameterizedTest
    @MethodSource("moves")
    void aNewCoordinatorHearsTheHostsBeforeItChoosesAmongThem(Request request) {
        ClusterModel cluster = ClusterModel.of(3).running("vm1", "hv1", 4).ticks(2);

        assertThat(AwaitedReports.isAwaited(cluster.newCoordinator().view(), request))
                .isTrue();
        assertThat(AwaitedReports.isAwaited(cluster.view(), Requests.stop("vm1")))
                .isFalse();
        assertThat(AwaitedReports.isAwaited(cluster.ticks(2).view(), request)).isFalse();
    }

    @Test
    void aVmThatHasJustArrivedIsReportedBeforeItMovesOn() {
        ClusterModel cluster = ClusterModel.of(3).running("vm1", "hv1", 4).ticks(2);
        cluster.end(cluster.begin(Requests.migrateTo("vm1", "hv2")));
        assertThat(AwaitedReports.isAwaited(cluster.quiet().view(), Requests.migrate("vm1")))
                .isFalse();

        cluster.host("hv2").guest("vm1", GuestState.ARRIVED, 4);
        cluster.hear();
        assertThat(AwaitedReports.isAwaited(cluster.view(), Requests.migrate("vm1")))
                .isTrue();
    }
}
