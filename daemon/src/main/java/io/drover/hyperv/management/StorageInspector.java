package io.drover.hyperv.management;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.files.ShareException;
import io.drover.hyperv.files.ShareFiles;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.wsman.CimException;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.report.HandleAccess;
import io.drover.model.report.HostedVm;
import io.drover.model.report.StorageFacts;
import io.drover.model.report.StorageFacts.ShareFacts;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.Shares;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures the {@link StorageFacts}. It reads only attributes, which breaks no SMB lease. Blocks; thread-safe. */
final class StorageInspector {
    private static final Logger LOG = LoggerFactory.getLogger(StorageInspector.class);

    private final HostCalls calls;
    private final ShareFiles files;

    StorageInspector(HostCalls calls, ShareFiles files) {
        this.calls = calls;
        this.files = files;
    }

    /** Inspects these shares, and those that hold the configuration of one of the host's VMs. */
    StorageFacts inspect(
            Set<String> shares,
            List<HostedVm> vms,
            List<SystemFacts> listing,
            Function<String, HandleAccess> handleAccess) {
        Map<String, List<DefinitionPath>> byShare = new HashMap<>();
        shares.stream().filter(Shares::isShared).forEach(share -> byShare.put(share, new ArrayList<>()));
        vms.stream()
                .flatMap(vm -> DefinitionPath.of(vm.definition()).stream())
                .forEach(path -> Shares.of(path.file())
                        .ifPresent(share -> byShare.computeIfAbsent(share, _ -> new ArrayList<>())
                                .add(path)));
        Optional<HostCheckpoints> found = vms.isEmpty() ? Optional.empty() : Optional.of(new HostCheckpoints(calls));
        Map<String, List<String>> checkpoints =
                found.map(HostCheckpoints::lasting).orElse(Map.of());
        Map<String, ShareFacts> facts = new HashMap<>();
        Map<String, Long> stateBytes = new HashMap<>();
        byShare.forEach((share, definitions) -> {
            HandleAccess access = handleAccess.apply(share);
            facts.put(share, new ShareFacts(access.status(), access.server(), freeSpace(share)));
            stateBytes.putAll(stateBytes(definitions, checkpoints));
        });
        StorageFacts measured = new StorageFacts(facts, stateBytes).withVolumes(localVolumes(vms));
        return found.map(all -> all.addedTo(measured, vms, listing)).orElse(measured);
    }

    /** The health check of the settings names a class that the host does not provide. */
    private List<StorageFacts.LocalVolume> localVolumes(List<HostedVm> vms) {
        try {
            return new LocalVolumes(calls).of(vms);
        } catch (HypervisorException | CimException e) {
            LOG.debug("cannot measure the host's own volumes: {}", e.getMessage());
            return List.of();
        }
    }

    private OptionalLong freeSpace(String share) {
        try {
            return OptionalLong.of(files.freeSpace(share));
        } catch (IOException e) {
            LOG.debug("cannot read the free space of {}: {}", share, e.getMessage());
            return OptionalLong.empty();
        }
    }

    /** Measures the VMs of one share. It stops if the share does not answer, because each VM would wait again. */
    private Map<String, Long> stateBytes(List<DefinitionPath> definitions, Map<String, List<String>> checkpoints) {
        Map<String, Long> sizes = new HashMap<>();
        for (DefinitionPath definition : definitions) {
            String guid = definition.identifier().toUpperCase(Locale.ROOT);
            try {
                long bytes = files.size(definition.beside("vmrs")) + sizeIfPresent(definition.beside("vmgs"));
                for (String checkpoint : checkpoints.getOrDefault(guid, List.of())) {
                    String name = definition.checkpoints() + "\\" + checkpoint;
                    bytes += sizeIfPresent(name + ".vmrs") + sizeIfPresent(name + ".vmgs");
                }
                sizes.put(guid, bytes);
            } catch (IOException e) {
                LOG.debug("cannot measure the state files of {}: {}", definition.file(), e.getMessage());
                if (e instanceof ShareException failure
                        && (failure.kind() == ShareException.Kind.SLOW
                                || failure.kind() == ShareException.Kind.UNREACHABLE)) {
                    break;
                }
            }
        }
        return sizes;
    }

    private long sizeIfPresent(String file) throws IOException {
        try {
            return files.size(file);
        } catch (NoSuchFileException e) {
            return 0;
        }
    }
}
