package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Somebody makes ten usual mistakes, and gets through each by typing what Drover's answer suggests. */
@WithClusters
class UsualMistakesLabTest {
    private static final Pattern SUGGESTION = Pattern.compile("drover ((?:node|vm|rules) [^;)'\\n]+)");
    private static final int REFUSED = 3;

    @TempDir
    private Path home;

    private Command.Result drover(String line) {
        return Command.run(home, Map.of(), List.of(line.split(" ", -1)));
    }

    /** Runs a command, checks its exit code and returns all that it said. */
    private String said(int code, String line) {
        Command.Result result = drover(line);
        assertThat(result.code()).as(result.all()).isEqualTo(code);
        return result.out() + result.err();
    }

    /** Types the first command that an answer suggests. */
    private void follow(String answer) {
        Matcher suggestion = SUGGESTION.matcher(answer);
        assertThat(suggestion.find()).as(answer).isTrue();
        said(0, suggestion.group(1).strip());
        await().atMost(Lab.LIMIT).until(() -> !drover("op list").out().contains("Running"));
    }

    private void awaitRunning(String vm, String node) {
        await().atMost(Lab.LIMIT)
                .untilAsserted(() -> assertThat(said(0, "vm explain " + vm)).startsWith(vm + " is running on " + node));
    }

    @Test
    void answersGetThrough() throws IOException {
        try {
            String up;
            synchronized (Clusters.STARTING) {
                up = said(0, "local up --nodes 3 --hypervisor sim --base-port 0 -o json");
            }
            said(0, "config set lease.duration=" + Lab.LONG_LEASE.toSeconds() + "s");
            said(0, "vm add web --memory 64MiB --node node1 --possible node1");
            said(0, "vm add old --memory 64MiB --node node2 --no-live");
            awaitRunning("web", "node1");
            awaitRunning("old", "node2");
            noRoom();
            drainOfAVmWithOneOwner();
            startWhileItsOnlyOwnerIsPaused();
            resumeLeavesTheNodeEmpty();
            migrationOfAVmThatCannotMoveLive();
            drainOfAVmThatCannotMoveLive();
            drainOfTheLastNode();
            migrationAgainstARule();
            contradictoryRule();
            stoppedAgent(new ObjectMapper()
                    .readTree(up.substring(up.indexOf('{')))
                    .at("/agents/2")
                    .asText());
        } finally {
            drover("local down");
        }
    }

    private void noRoom() {
        assertThat(said(REFUSED, "vm add huge --memory 1TiB")).contains("1 TiB needed", "free memory", "--state off");
        said(0, "vm add huge --memory 1TiB --state off");
    }

    private void drainOfAVmWithOneOwner() {
        String answer = said(REFUSED, "node drain node1 --dry-run");
        assertThat(answer).contains("possible owners").doesNotContain("free memory");
        follow(answer);
        assertThat(said(0, "node drain node1 --wait")).containsOnlyOnce("web: done");
    }

    private void startWhileItsOnlyOwnerIsPaused() {
        said(0, "vm add db --memory 64MiB --possible node1 --state off");
        String answer = said(REFUSED, "vm start db");
        assertThat(answer).contains("node1: is paused").doesNotContain("free memory");
        assertThat(answer).contains("drover node resume node1");
    }

    private void resumeLeavesTheNodeEmpty() {
        String answer = said(0, "node resume node1 --wait");
        said(0, "vm start db --wait");
        assertThat(answer).contains("not returning: web");
        follow(answer);
        awaitRunning("web", "node1");
    }

    private void migrationOfAVmThatCannotMoveLive() {
        assertThat(said(REFUSED, "vm migrate old --to node3")).contains("cannot be live migrated", "--type restart");
        said(0, "vm migrate old --to node3 --type restart --wait");
    }

    private void drainOfAVmThatCannotMoveLive() {
        assertThat(said(1, "node drain node3 --wait")).contains("cannot be live migrated", "--force");
        said(0, "node drain node3 --wait --force --to node1");
    }

    private void drainOfTheLastNode() {
        said(0, "node drain node2 --wait");
        String answer = said(REFUSED, "node drain node1 --dry-run");
        assertThat(answer).contains("the last node that is up");
        follow(answer);
        said(0, "vm migrate web --to node2 --wait");
    }

    private void migrationAgainstARule() {
        said(0, "rules add apart separate web db --enforced");
        String answer = said(REFUSED, "vm migrate web --to node1");
        assertThat(answer).contains("rule 'apart'").doesNotContain("free memory");
        follow(answer);
        said(0, "vm migrate web --to node1 --dry-run");
    }

    private void contradictoryRule() {
        said(0, "rules add apart separate web db --enforced");
        assertThat(said(REFUSED, "rules add near together web db --enforced"))
                .contains("keeps db and web apart, and rule 'near' keeps them together");
        assertThat(drover("status").out()).doesNotContain("does not hold");
    }

    private void stoppedAgent(String address) throws IOException {
        String pid = Files.readString(home.resolve(".drover/local/node3.pid")).split(" ", -1)[0];
        ProcessHandle agent = ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
        agent.destroy();
        await().atMost(Lab.LIMIT)
                .until(() -> drover("status --agents " + address).code() == 6);

        assertThat(said(6, "status --agents " + address)).contains("check that the agents are running", "--agents");
        await().atMost(Lab.LIMIT)
                .untilAsserted(() -> assertThat(said(REFUSED, "vm migrate old --to node3 --type restart --dry-run"))
                        .contains("start the agent of node3"));
        assertThat(said(REFUSED, "node drain node3")).contains("start the agent of node3");
    }
}
