package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;

/**
 * A secured cluster on emulated Hyper-V whose ZooKeeper servers and records are damaged, lost, shrunk and moved. Its
 * administrator follows the manual's procedures.
 */
@Journey
@Order(2)
class ZooKeeperIT
        implements LostRecordsSteps,
                FailingServerSteps,
                ExistingVmsSteps,
                ReplacedHostSteps,
                LostMajoritySteps,
                HostProcedureSteps,
                VmProcedureSteps,
                DepartureSteps,
                ExternalEnsembleSteps {
    private JoinedHosts hosts;

    @AfterAll
    void uptimeAndIncidentsAreTrue() throws IOException {
        TruePast.holdsOn(cluster());
    }

    @Override
    public JoinedHosts hosts() {
        return hosts;
    }

    @BeforeAll
    void start(Clusters clusters) throws Exception {
        hosts = JoinedHosts.start(clusters);
        hosts.makeWhole();
        cluster().create(DB, "node1", "");
        cluster().create(WEB, "node2", "");
        cluster().create(SPARE, "node1", "&on=false");
        cluster().until(() -> assertThat(cluster().run("vm discover")).contains(DB, WEB, SPARE));
        cluster().run("vm add --all");
        awaitProtected(DB);
        awaitProtected(WEB);
    }

    @BeforeEach
    void bringBack() throws IOException, InterruptedException {
        hosts.makeWhole();
        cluster().until(() -> {
            cluster().run("config set lease.duration=" + JoinedHosts.LEASE.toSeconds() + "s");
            assertThat(cluster().tryRun("failover resume").all()).containsAnyOf("exit code 0", "already enabled");
        });
        for (String vm : List.of(DB, WEB, SPARE)) {
            cluster().until(() -> addIfForgotten(vm));
        }
        awaitWorking(DB);
        awaitWorking(WEB);
    }

    /** A step that fails before it has restored the records would otherwise fail all later ones. */
    private void addIfForgotten(String vm) throws IOException {
        if (cluster().field(vm, "state").isEmpty()) {
            cluster().run("vm add " + vm);
        }
        if (!vm.equals(SPARE) && cluster().field(vm, "state").matches("Off|Saved")) {
            cluster().run("vm start " + vm);
        }
    }
}
