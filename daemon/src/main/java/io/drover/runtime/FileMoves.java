package io.drover.runtime;

import io.drover.config.AgentConfig;
import io.drover.coordination.RecordStore;
import io.drover.hypervisor.FileMoveChecks;
import io.drover.hypervisor.HostFiles;
import io.drover.hypervisor.Hypervisor;
import io.drover.model.Certainty;
import io.drover.model.Finding;
import io.drover.model.report.HostedVm;
import io.drover.model.vm.VmSpec;
import io.drover.runtime.process.Workers;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Wires up the checks around the moves of a VM's files. Thread-safe. */
final class FileMoves implements AutoCloseable {
    /** They are its own, because they hang with the storage of any VM. */
    private final Workers looks = new Workers("drover-files");

    private final DiskUsers users;
    private final HostTargets targets;
    private final FileMoveChecks checks;

    FileMoves(AgentConfig config, Path configFile, Hypervisor hypervisor, HostFiles files, RecordStore records) {
        Supplier<List<HostedVm>> hosted = () ->
                hypervisor.management().map(host -> host.survey(false).vms()).orElse(List.of());
        users = new DiskUsers(config.node(), config.localFolder(), records, files, hosted, looks);
        targets = new HostTargets(config, configFile, files);
        checks = new NodeFileChecks(records, files, targets, users);
    }

    FileMoveChecks checks() {
        return checks;
    }

    /** Returns why no VM may be made in a folder. Blocks. */
    Optional<Finding<String>> objectionTo(String folder) {
        return targets.objectionTo(folder);
    }

    Certainty isNeededByOthers(VmSpec vm, String path) {
        return users.of(vm, List.of(path)).isNeeded();
    }

    @Override
    public void close() {
        looks.close();
    }
}
