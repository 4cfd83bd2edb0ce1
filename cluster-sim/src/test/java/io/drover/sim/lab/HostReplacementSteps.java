package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.zookeeper.ensemble.TestPorts;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A host with VMs that cannot fail over dies, and is replaced from the web UI. These steps also take the manual's screenshots. */
interface HostReplacementSteps extends SecuredSteps {
    /** The VMs that are added to the cluster. Only {@code template} stays outside. */
    List<String> ADDED = List.of("web", "cad", "archive", "sql01", "dc02", "mail");

    @Test
    @Tag("long")
    @Order(VMS_ARE_ADDED)
    default void vmsAreAddedInTheWebUiWhichNamesThoseThatCannotLeaveTheirHost() throws Exception {
        browser(createVms())
                .passes(
                        "several VMs are added at once",
                        "the preview of a maintenance window names the VM that blocks a drain",
                        "a running host is not evicted, and the VMs that are off there are listed");
    }

    @Test
    @Tag("long")
    @Order(HOST_IS_REPLACED)
    default void aDeadHostIsReplacedInTheWebUiAndTheNewOneJoinsByItsToken() throws Exception {
        if (cluster().field("cad", "node").isEmpty()) {
            createVms();
            cluster().until(() -> cluster().run("vm add " + String.join(" ", ADDED) + " --dry-run"));
            cluster().run("vm add " + String.join(" ", ADDED) + " --yes");
        }
        secured().awaitFailoverPossible("web");
        String doomed = cluster().field("cad", "node");
        assertThat(cluster().tryRun("node replace " + doomed).err()).contains("the node is not down");

        browser(doomed)
                .on("join", this::joinAsNode4)
                .passes(
                        "a dead host keeps its events, and only the VM that was fenced has an outage",
                        "the dead host is replaced once its power-off is confirmed",
                        "the new host joins with the token, and the advice for the lost VM works");

        cluster().awaitAllUp();
    }

    private Browser browser(String doomed) {
        return Browser.of(cluster(), "replace.test.js").with("DOOMED", doomed);
    }

    /** Returns the node whose host has the VMs that cannot leave. */
    @CanIgnoreReturnValue
    private String createVms() throws IOException, InterruptedException {
        // Only a coordinator that has heard from a host knows its unclustered VMs that are off.
        String doomed = secured().coordinator().equals("node2") ? "node3" : "node2";
        String survivor = doomed.equals("node2") ? "node3" : "node2";
        if (cluster().field("erp", "node").isEmpty()) {
            secured().add("erp", survivor);
        }
        secured().move("erp", survivor);
        secured().move("dc01", "node1");
        cluster().create("web", doomed, "&mib=1024");
        cluster().create("cad", doomed, "&mib=1024&with=dda");
        cluster().create("archive", doomed, "&mib=1024&on=false&folder=D:%5CVMs%5Carchive");
        cluster().create("template", doomed, "&mib=1024&on=false");
        cluster().create("sql01", "node1", "&mib=8192");
        cluster().create("dc02", survivor, "&mib=4096");
        cluster().create("mail", survivor, "&mib=4096");
        cluster().control("file-server?seconds=1");
        return doomed;
    }

    private void joinAsNode4(String token) throws IOException {
        String ports = IntStream.of(TestPorts.of(5)).mapToObj(Integer::toString).collect(Collectors.joining(","));
        String join = "node join %s --hypervisor sim --address 127.0.0.1 --ports %s --no-start --config %s --data %s"
                .formatted(token, ports, cluster().configOf("node4"), cluster().dataFolder("node4"));
        cluster().run(join);
        assertThat(cluster().tryRun(join).err()).contains("this host is already set up");
        cluster().run("config check " + cluster().configOf("node4"));
        cluster().startAgent("node4");
    }
}
