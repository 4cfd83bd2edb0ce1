package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Somebody makes the usual mistakes, and gets through each by typing what Drover's answer suggests. */
interface AdviceSteps extends SecuredSteps {
    Pattern SUGGESTION = Pattern.compile("drover ((?:node|vm|rules) [^;)'\\n]+)");

    @Test
    default void adviceFreesAVmWithOneOwnerForADrain() {
        cluster().run("vm set dc01 possibleOwners=node1 --yes");

        String answer = secured().exitsWith(REFUSED, "node drain node1 --dry-run");
        assertThat(answer).contains("possible owners").doesNotContain("free memory");
        follow(answer);
        cluster().run("node drain node1 --dry-run");
    }

    @Test
    default void adviceStartsAVmWhoseOnlyOwnerIsPausedAndBringsTheOthersBack() {
        cluster().run("vm stop files --off --wait --yes");
        assertThat(cluster().run("node drain node1 --wait")).containsOnlyOnce("dc01: done");
        cluster().run("vm set files possibleOwners=node1 --yes");

        assertThat(secured().exitsWith(REFUSED, "vm start files"))
                .contains("node1: is paused", "drover node resume node1")
                .doesNotContain("free memory");
        String answer = secured().exitsWith(0, "node resume node1 --wait");
        cluster().run("vm start files --wait");
        assertThat(answer).contains("not returning: dc01");
        follow(answer);
        cluster().awaitRunning("dc01", "node1");
    }

    @Test
    default void adviceMovesAVmThatCannotMigrateLive() {
        cluster().run("vm set dc01 files liveMigratable=false --yes");

        assertThat(secured().exitsWith(REFUSED, "vm migrate dc01 --to node3"))
                .contains("cannot be live migrated", "--type restart");
        cluster().run("vm migrate dc01 --to node3 --type restart --dry-run");
        assertThat(secured().exitsWith(FAILED, "node drain node1 --wait"))
                .contains("cannot be live migrated", "--force");
        cluster().run("node drain node1 --force --dry-run");
    }

    @Test
    default void adviceLetsTheLastNodeBeDrained() {
        cluster().run("node drain node2 --wait");
        cluster().run("node drain node3 --wait");

        String answer = secured().exitsWith(REFUSED, "node drain node1 --dry-run");
        assertThat(answer).contains("the last node that is up");
        follow(answer);
        cluster().until(() -> cluster().run("node drain node1 --dry-run"));
    }

    @Test
    default void adviceGetsAMigrationPastARuleAndAContradictoryRuleIsRefused() {
        cluster().run("vm migrate files --to node2 --wait");
        cluster().run("rules add apart separate dc01 files --enforced");

        assertThat(secured().exitsWith(REFUSED, "rules add near together dc01 files --enforced"))
                .contains("keeps dc01 and files apart, and rule 'near' keeps them together");
        assertThat(cluster().status()).doesNotContain("does not hold");
        String answer = secured().exitsWith(REFUSED, "vm migrate files --to node1");
        assertThat(answer).contains("rule 'apart'").doesNotContain("free memory");
        follow(answer);
        cluster().run("vm migrate files --to node1 --dry-run");
    }

    @Test
    @Order(HOST_IS_DOWN)
    default void adviceForANodeThatIsDownIsToStartItsAgent() throws IOException, InterruptedException {
        secured().takeDown("node3");

        assertThat(secured()
                        .exitsWith(UNREACHABLE, "status --agents " + secured().address("node3")))
                .contains("check that the agents are running", "--agents");
        assertThat(secured().exitsWith(REFUSED, "vm migrate dc01 --to node3 --type restart --dry-run"))
                .contains("start the agent of node3");
        assertThat(secured().exitsWith(REFUSED, "node drain node3")).contains("start the agent of node3");
    }

    /** Types the first command that an answer suggests. */
    private void follow(String answer) {
        Matcher suggestion = SUGGESTION.matcher(answer);
        assertThat(suggestion.find()).as(answer).isTrue();
        cluster().run(suggestion.group(1).strip());
        cluster().until(() -> assertThat(cluster().run("op list")).doesNotContain("Running"));
    }
}
