package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The tests of {@code page.test.js}. They go first, because they expect a history without failures. */
interface QemuWebUiSteps extends QemuSteps {

    private Browser browser() {
        return browser(lab().node("node3"));
    }

    @Test
    @Order(1)
    default void aNewClusterHasNoAdviceAndNoIncident() {
        assertThat(lab().status().getAdviceList()).isEmpty();
        assertThat(done("incident")).startsWith("the events show no failure");
    }

    @Test
    @Order(2)
    default void theWebUiShowsTheHostsAndDrainsOne() throws Exception {
        browser()
                .passes(
                        "it shows what the status says",
                        "a drain is planned, confirmed by keyboard and watched to its end",
                        "a host has a view of its own, with graphs",
                        "a host is resumed, and its VM returns");
        cluster().assertUnharmed();
    }

    @Test
    @Tag("long")
    @Order(3)
    default void theWebUiChangesSettingsAndShowsTheirHistory() throws Exception {
        browser()
                .passes(
                        "a refusal is shown instead of a button that works",
                        "rules, racks and a start order are set, and a replacement is announced",
                        "the backup is one that restore reads",
                        "automatic failover is suspended and resumed",
                        "the history lists a week's events, and its export has no formula");
    }

    @Test
    @Tag("long")
    @Order(4)
    default void theWebUiAdministersVms() throws Exception {
        browser()
                .passes(
                        "VMs are sorted, filtered, explained, stopped and started",
                        "a VM's form has its present values, and several VMs change at once",
                        "a VM outside the cluster is shown, found and added",
                        "the uptime has the planned outage, also as a file");
    }

    @Test
    @Tag("long")
    @Order(5)
    default void theWebUiPlansAndRunsRollingUpdates() throws Exception {
        // With these files, the update command of node2 ends at once, and needs no reboot.
        Files.createFile(lab().root().resolve("updated.node2"));
        Files.createFile(lab().root().resolve("rebooting.node2"));

        browser()
                .passes(
                        "a rolling update is shown, paused and cancelled",
                        "a rolling update continues after the browser has left",
                        "typed times are confirmed, and a past one is refused",
                        "a Patch Tuesday window is set and edited",
                        "a host that a run did not update is a problem until it is dismissed");

        assertThat(lab().root().resolve("updating.node2")).exists();
        cluster().assertUnharmed();
    }
}
