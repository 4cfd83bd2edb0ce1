package io.drover.engine.coordinator.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.agent.ProbeVerdict;
import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.FakeHost;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.HostHealth;
import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.node.HealthLevel;
import io.drover.model.settings.HealthPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A year of 64 hosts whose probe is checked every ten seconds, through the agent's real verdict. One check in two
 * thousand fails by chance; each week a few hosts really fail for some minutes, and each quarter the room does. The
 * coordinator runs whenever a verdict has changed, until it is at rest. Long, because a year has three million checks.
 */
@Tag("campaign")
class NoisyYearTest {
    private static final int HOSTS = 64;
    private static final Duration CHECK = Duration.ofSeconds(10);
    private static final int DAY = 8640;
    private static final double NOISE = 0.0005;
    private static final ProbeVerdict.Rule RULE = new ProbeVerdict.Rule(3, 4, Duration.ofSeconds(30));

    private final Random random = new Random(41);
    private final ClusterModel cluster = ClusterModel.of(HOSTS);
    private final List<Host> hosts = new ArrayList<>();

    /** The faults that have moved each VM. */
    private final Map<VmId, Set<String>> causes = new HashMap<>();

    private static final class Host {
        private final FakeHost fake;
        private ProbeVerdict verdict = ProbeVerdict.unchecked("probe", RULE, ClusterModel.START);
        private long illUntil = -1;

        /** The check until which the verdict may still be affected by a failed one. */
        private long watchedUntil = -1;

        /** Its real fault, from its beginning until the verdict has recovered; otherwise empty. */
        private String cause = "";

        Host(FakeHost fake) {
            this.fake = fake;
        }
    }

    @Test
    void vmsMoveOnlyForACauseOnceAndWithinTheBudget() {
        cluster.settings(cluster.settings().upToDate());
        cluster.hosts().forEach((id, host) -> {
            hosts.add(new Host(host));
            cluster.running("on-" + id, id.value(), 4);
        });
        cluster.ticks(10);
        for (long check = 0; check < 365L * DAY; check++) {
            if (check % (7 * DAY) == DAY) {
                breakSomething(check);
            }
            if (observe(check)) {
                settle(check);
            }
        }
        assertThat(causes).hasSizeGreaterThan(HOSTS / 2);
    }

    private void breakSomething(long check) {
        boolean isRoom = check / (7 * DAY) % 13 == 12;
        List<Host> hit = new ArrayList<>(hosts);
        Collections.shuffle(hit, random);
        for (Host host : hit.subList(0, isRoom ? 50 : 1 + random.nextInt(3))) {
            host.illUntil = check + (isRoom ? 60 : 20 + random.nextInt(100));
            host.cause = isRoom ? "" : "the fault at check " + check;
        }
    }

    /** Returns whether a verdict has changed. */
    private boolean observe(long check) {
        boolean hasChanged = false;
        for (Host host : hosts) {
            boolean fails = check < host.illUntil || random.nextDouble() < NOISE;
            host.watchedUntil = fails ? check + 2L * RULE.window() : host.watchedUntil;
            if (check <= host.watchedUntil) {
                HealthLevel before = host.verdict.status().level();
                host.verdict =
                        host.verdict.observe(fails ? HealthLevel.CRITICAL : HealthLevel.HEALTHY, "it fails", at(check));
                host.fake.probes(host.verdict.status());
                hasChanged |= host.verdict.status().level() != before;
                host.cause = check == host.watchedUntil ? "" : host.cause;
            }
        }
        return hasChanged;
    }

    private static Instant at(long check) {
        return ClusterModel.START.plus(CHECK.multipliedBy(check));
    }

    private void settle(long check) {
        cluster.now = TimeOrder.later(cluster.now, at(check));
        Map<VmId, String> before = new HashMap<>();
        cluster.vms().keySet().forEach(vm -> before.put(vm, cluster.nodeOf(vm.value())));
        do {
            cluster.tick();
            ClusterView view = cluster.view();
            assertThat(view.nodes().values().stream().filter(node -> HostHealth.isCritical(node, view)))
                    .hasSizeLessThanOrEqualTo(HealthPolicy.DEFAULTS.budget());
        } while (cluster.operations().values().stream()
                .anyMatch(operation -> !operation.state().isFinal()));
        for (Host host : hosts) {
            before.forEach((vm, node) -> {
                if (node.equals(host.fake.id().value())
                        && !cluster.nodeOf(vm.value()).equals(node)) {
                    assertThat(host.cause).as("why %s left %s", vm, node).isNotEmpty();
                    assertThat(causes.computeIfAbsent(vm, _ -> new HashSet<>()).add(host.cause))
                            .as("%s has moved only once for %s", vm, host.cause)
                            .isTrue();
                }
            });
        }
    }
}
