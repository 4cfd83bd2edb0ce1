package io.drover.sim.hypervadapter;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.settings.Signal;
import io.drover.model.windows.PartState;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsCluster;
import io.drover.node.IdleWindowsNode;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.host.ClusterStorage;
import io.drover.sim.hyperv.host.ClusterVotes;
import io.drover.sim.hyperv.host.EmulatedCluster;
import io.drover.sim.hyperv.host.EmulatedHost;
import io.drover.sim.hyperv.host.RolePolicy;
import io.drover.sim.hyperv.host.Vm;
import io.drover.sim.hyperv.host.VmTemplate;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How long an idle agent keeps the provider of root/MSCluster busy, in a cluster of two nodes with 61 roles. */
@Tag("integration")
class ProviderTimeTest extends EstateFixture {
    private static final int ROLES = 61;
    private static final int MINUTES = 10;

    /** What the classes of release 0.8.0 take in each minute of this test. */
    private static final Duration OF_RELEASE_0_8 = Duration.ofMillis(61_632);

    private IdleWindowsNode idleAgent(int roles) {
        EmulatedCluster cluster = site.hosts.site().cluster();
        cluster.join(hv1);
        cluster.join(hv2);
        for (int i = 0; i < roles; i++) {
            EmulatedHost host = i % 2 == 0 ? hv1 : hv2;
            String name = "role" + i;
            Vm vm = host.create(new VmTemplate(
                    EmulatedHosts.spec(100 + i).id(),
                    name,
                    32,
                    1,
                    ClusterStorage.VOLUME + "\\" + name,
                    EmulatedHosts.SWITCH,
                    true));
            host.startNow(vm);
            cluster.addRole(name, host, vm, RolePolicy.USUAL);
        }
        var _ = site.one.guests();
        IdleWindowsNode agent = new IdleWindowsNode(management(site.one));
        agent.pass(Duration.ofSeconds(62));
        return agent;
    }

    @Test
    void anIdleAgentTakesAtMostAQuarterOfTheTimeOfRelease08() {
        IdleWindowsNode agent = idleAgent(ROLES);
        Duration before = site.hosts.provider("HV1").busy();

        for (int minute = 0; minute < MINUTES; minute++) {
            // An idle agent surveys its host once a minute.
            var _ = management(site.one).survey(false);
            agent.pass(Duration.ofMinutes(1));
        }

        Duration eachMinute = site.hosts.provider("HV1").busy().minus(before).dividedBy(MINUTES);
        System.out.println("the provider is busy for " + eachMinute.toMillis() + " ms of each minute");
        assertThat(agent.membership().cluster().roles()).hasSize(31);
        assertThat(agent.membership().signals())
                .hasSameSizeAs(Signal.values())
                .allMatch(report -> report.reading().isComplete());
        assertThat(eachMinute).isPositive().isLessThanOrEqualTo(OF_RELEASE_0_8.dividedBy(4));
    }

    @Test
    void anIdleAgentNoticesAFailedRoleInSixSecondsAndAFailedWitnessInThirty() {
        IdleWindowsNode agent = idleAgent(2);
        EmulatedCluster cluster = site.hosts.site().cluster();

        cluster.setWitness(ClusterVotes.Witness.FAILED);
        agent.pass(Duration.ofSeconds(30));
        assertThat(agent.membership().signals().stream().flatMap(report -> report.reading().parts().stream()))
                .anyMatch(part -> part.state() == PartState.WITNESS_NOT_ONLINE);

        cluster.failRole(hv1, hv1.vms().getFirst());
        agent.pass(Duration.ofSeconds(6));
        assertThat(agent.membership().cluster().roles())
                .extracting(WindowsCluster.Role::state)
                .containsExactly(RoleState.FAILED);
    }
}
