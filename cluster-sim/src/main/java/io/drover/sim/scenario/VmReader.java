package io.drover.sim.scenario;

import io.drover.config.Section;
import io.drover.config.ValueKind;
import io.drover.model.FailbackMode;
import io.drover.model.NodeId;
import io.drover.model.Priority;
import io.drover.model.VmId;
import io.drover.model.VmSpec;
import io.drover.model.text.SizeText;
import io.drover.model.text.Words;
import io.drover.sim.shell.ClusterPlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Parses a VM's resources and policies. */
final class VmReader {
    private static final long USUAL_MEMORY = SizeText.parse("4GiB");
    private static final ValueKind<String> STATE = ValueKind.oneOf("running", "off");

    private final ValueKind<NodeId> node;

    VmReader(ValueKind<NodeId> node) {
        this.node = node;
    }

    static boolean isRunning(Section section) {
        return section.optional("state", STATE, "running").equals("running");
    }

    ClusterPlan.Vm read(Section section) {
        Optional<NodeId> owner = section.optional("owner", node);
        boolean isRunning = isRunning(section);
        ClusterPlan.Vm vm = new ClusterPlan.Vm(spec(section, "name"), owner, isRunning);
        section.finish();
        return vm;
    }

    VmSpec spec(Section section, String nameKey) {
        VmId id = section.required(nameKey, ScenarioValues.NEW_VM);
        VmSpec usual = VmSpec.of(id, USUAL_MEMORY);
        return new VmSpec(
                id,
                section.optional("memory", ScenarioValues.MEMORY, USUAL_MEMORY),
                section.optional("cpus", ValueKind.integer(1, 4096), usual.cpus()),
                List.of(),
                List.of(),
                section.optional(
                        "priority", ScenarioValues.constant(Priority.MEDIUM, Priority.values()), usual.priority()),
                section.list("preferredOwners", node),
                section.list("possibleOwners", node),
                section.optional("liveMigratable", ValueKind.TRUTH, usual.liveMigratable()),
                section.optional(
                        "failback", ScenarioValues.constant(usual.failback(), FailbackMode.values()), usual.failback()),
                section.optional("maxRestarts", ScenarioValues.COUNT, usual.maxRestarts()),
                section.optional("maxRelocates", ScenarioValues.COUNT, usual.maxRelocates()),
                "",
                "");
    }

    /** Reads changes to a VM's settings, in command-line form. */
    Map<String, String> changes(Section section) {
        Map<String, String> changes = new TreeMap<>();
        section.optional("priority", ScenarioValues.constant(Priority.MEDIUM, Priority.values()))
                .ifPresent(value -> changes.put("priority", Words.of(value)));
        section.optional("failback", ScenarioValues.constant(FailbackMode.POLICY, FailbackMode.values()))
                .ifPresent(value -> changes.put("failback", Words.of(value)));
        owners(section, "preferredOwners", changes);
        owners(section, "possibleOwners", changes);
        section.optional("maxRestarts", ScenarioValues.COUNT)
                .ifPresent(value -> changes.put("maxRestarts", value.toString()));
        section.optional("maxRelocates", ScenarioValues.COUNT)
                .ifPresent(value -> changes.put("maxRelocates", value.toString()));
        section.optional("liveMigratable", ValueKind.TRUTH)
                .ifPresent(value -> changes.put("liveMigratable", value.toString()));
        section.optional("restartAfterShutdown", ValueKind.TRUTH)
                .ifPresent(value -> changes.put("restartAfterShutdown", value.toString()));
        if (changes.isEmpty()) {
            section.reject("changes nothing", "at least one setting");
        }
        return changes;
    }

    private void owners(Section section, String key, Map<String, String> changes) {
        if (section.has(key)) {
            List<String> names =
                    section.list(key, node).stream().map(NodeId::value).toList();
            changes.put(key, String.join(",", names));
        }
    }
}
