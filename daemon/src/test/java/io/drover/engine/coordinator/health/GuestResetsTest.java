package io.drover.engine.coordinator.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Vitals;
import java.util.List;
import org.junit.jupiter.api.Test;

class GuestResetsTest extends HealthFixture {
    private List<String> due() {
        return cluster.hosts().values().stream()
                .flatMap(host -> GuestResets.due(cluster::view, host.report()).stream())
                .map(VmId::value)
                .toList();
    }

    private void fallsSilent(String vm, String resetAfter) {
        cluster.ask(Requests.set(vm, "resetAfter", resetAfter));
        cluster.host(cluster.nodeOf(vm)).vitals(vm, Vitals.SILENT);
    }

    @Test
    void aSilentGuestIsAProblemAndIsResetOnlyByChoice() {
        fallsSilent("a", "0s");
        fallsSilent("b", "30s");
        cluster.ticks(25);
        assertThat(faults()).containsExactly("vm_hung/a", "vm_hung/b");
        assertThat(due()).isEmpty();

        cluster.ticks(10);
        assertThat(due()).containsExactly("b");
    }

    @Test
    void noneIsResetWhenManyFallSilentTogether() {
        List.of("a", "b", "c").forEach(vm -> fallsSilent(vm, "1s"));
        for (int second = 0; second < 300; second++) {
            cluster.tick();
            assertThat(due()).isEmpty();
        }
        assertThat(problems())
                .hasSize(3)
                .allMatch(problem -> problem.endsWith("other guests have stopped responding at the same time"));
    }

    @Test
    void aGuestThatWouldNotStartAgainIsNotReset() {
        cluster.running(Specs.limits(onShare("last"), 0, 0), "hv4");
        fallsSilent("last", "1s");
        cluster.ticks(60);

        assertThat(due()).isEmpty();
        assertThat(problems()).singleElement().asString().endsWith("it has reached its restart limit");
    }

    @Test
    void aGuestThatSomebodyHasPausedIsAProblem() {
        cluster.host("hv1").guest("a", GuestState.PAUSED, 4);
        cluster.ticks(1);

        assertThat(faults()).containsExactly("vm_paused/a");
    }
}
