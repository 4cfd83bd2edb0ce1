package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.sim.hyperv.EmulatedHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Compares what {@code drover inspect} and real agents say about the same emulated hosts.
 *
 * @param folder for a password file
 */
record InspectVerdicts(HypervCluster cluster, Path folder) {

    /** Waits until both agree on all but {@code leftOut}, and returns their answers, such as {@code yes} for {@code drain hv1}. */
    Map<String, String> awaitAgreement(String what, String... leftOut) {
        Map<String, String> agreed = new TreeMap<>();
        cluster.until(() -> {
            Map<String, String> ofAgents = ofAgents();
            Map<String, String> ofInspect = ofInspect();
            for (String question : leftOut) {
                ofAgents.remove(question);
                ofInspect.remove(question);
            }
            assertThat(ofInspect).as(what).isEqualTo(ofAgents);
            agreed.putAll(ofAgents);
        });
        return agreed;
    }

    private JsonNode json(String line) throws IOException {
        return new ObjectMapper().readTree(cluster.tryRun(line + " -o json").out());
    }

    private Map<String, String> ofAgents() throws IOException {
        Map<String, String> verdicts = new TreeMap<>();
        JsonNode status = json("status");
        for (JsonNode node : status.get("nodes")) {
            String host = node.get("name").asString().replace("node", "hv");
            JsonNode drain = node.get("drain");
            String answer = drain.path("possible").asBoolean() ? "yes" : "no";
            verdicts.put("drain " + host, drain.path("notChecked").asBoolean() ? "not checked" : answer);
            verdicts.put("reboot " + host, node.at("/windows/mayGoDown/answer").asString());
        }
        json("capacity")
                .get("windowsLosses")
                .forEach(loss -> verdicts.put(
                        "loss " + loss.get("node").asString(),
                        loss.at("/failOver/answer").asString()));
        for (int i = 0; i < status.get("problems").size(); i++) {
            JsonNode problem = status.get("problemDetails").get(i);
            if (problem.get("kind").asString().equals("windows_cluster_degraded")) {
                verdicts.put(
                        "problem " + problem.get("cause").asString(),
                        status.get("problems").get(i).asString());
            }
        }
        status.get("vms")
                .findValues("findings")
                .forEach(findings -> findings.forEach(finding ->
                        verdicts.put("replication " + finding.get("kind").asString(), "found")));
        return withRoles(verdicts, status);
    }

    private Map<String, String> ofInspect() throws IOException {
        Path password = Files.writeString(folder.resolve("password"), EmulatedHosts.USER);
        List<String> hosts = new ArrayList<>();
        cluster.addresses().get("hosts").forEach(address -> hosts.add(address.asString()));
        JsonNode inspection = json("inspect --user drover --password-file " + password + " " + String.join(" ", hosts));
        Map<String, String> verdicts = new TreeMap<>();
        for (JsonNode host : inspection.get("hosts")) {
            String name = host.get("name").asString();
            verdicts.put("drain " + name, host.at("/drain/answer").asString());
            verdicts.put("reboot " + name, host.at("/mayGoDown/answer").asString());
            verdicts.put("loss " + name, host.at("/failOver/answer").asString());
        }
        for (String list : List.of("problems", "advice")) {
            for (JsonNode finding : inspection.get(list)) {
                String kind = finding.get("kind").asString();
                if (finding.get("subject").asString().equals("files")) {
                    verdicts.put("replication " + kind, "found");
                } else if (list.equals("problems")
                        && !Set.of("not_an_owner", "no_memory", "not_clustered", "node_paused")
                                .contains(kind)) {
                    // The status has those four among the reasons of its answers, and not as problems.
                    verdicts.put("problem " + kind, finding.get("text").asString());
                }
            }
        }
        return withRoles(verdicts, inspection);
    }

    private static Map<String, String> withRoles(Map<String, String> verdicts, JsonNode report) {
        report.at("/windowsClusters/0/roles")
                .forEach(role -> verdicts.put(
                        "role " + role.get("name").asString(),
                        role.at("/failOver/answer").asString()));
        return verdicts;
    }
}
