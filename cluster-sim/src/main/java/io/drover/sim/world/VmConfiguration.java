package io.drover.sim.world;

import io.drover.model.vm.DefinitionPath;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What a simulated {@code .vmcx} file says. A VM's disk holds the configuration that it was last written with, which is
 * the ground truth for whether a definition is current.
 *
 * @param version changes whenever Hyper-V writes the VM's files, and never repeats
 * @param checkpointRoot the folder above {@code Snapshots}; empty if that is the definition's own
 * @param checkpoints their identifiers
 */
record VmConfiguration(long version, String checkpointRoot, List<String> checkpoints) {
    static final List<String> ENDINGS = List.of("vmcx", "vmgs", "vmrs");

    static VmConfiguration parse(String text) {
        List<String> lines = List.of(text.split("\n", -1));
        return new VmConfiguration(Long.parseLong(lines.get(0)), lines.get(1), lines.subList(2, lines.size()));
    }

    String text() {
        return version + "\n" + checkpointRoot
                + checkpoints.stream().map(id -> "\n" + id).collect(Collectors.joining());
    }

    /** Returns the configuration with its checkpoints beside the definition. */
    VmConfiguration inOneFolder() {
        return new VmConfiguration(version, "", checkpoints);
    }

    /** Returns the text of each file that a definition with this configuration needs, by path. */
    Map<String, String> filesAt(DefinitionPath definition) {
        String snapshots = checkpointRoot.isEmpty() ? definition.checkpoints() : checkpointRoot + "\\Snapshots";
        Map<String, String> files = new LinkedHashMap<>();
        for (String ending : ENDINGS) {
            files.put(definition.beside(ending), ending.equals("vmcx") ? text() : ending + " of version " + version);
            checkpoints.forEach(id -> files.put(
                    snapshots + "\\" + id + "." + ending,
                    ending + " of checkpoint " + id + " of " + definition.identifier() + ".vhdx"));
        }
        return files;
    }
}
