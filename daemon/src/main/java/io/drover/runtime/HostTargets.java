package io.drover.runtime;

import io.drover.config.AgentConfig;
import io.drover.config.HypervisorConfig;
import io.drover.disk.DataDirectory;
import io.drover.hypervisor.HostFiles;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.MoveFindings;
import io.drover.hypervisor.MoveTargets;
import io.drover.model.Finding;
import io.drover.model.report.LocalFolder;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.HostPath;
import io.drover.model.vm.Shares;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Gathers what {@link MoveTargets} has to know of this host. Blocks on storage; thread-safe. */
final class HostTargets {
    private final AgentConfig config;
    private final List<Path> ownFolders = new ArrayList<>();
    private final HostFiles files;

    HostTargets(AgentConfig config, Path configFile, HostFiles files) {
        this.config = config;
        this.files = files;
        ownFolders.add(configFile.toAbsolutePath().resolveSibling("logs"));
        config.tls().ifPresent(tls -> ownFolders.add(tls.folder().path()));
        if (config.hypervisor() instanceof HypervisorConfig.Qemu qemu) {
            ownFolders.add(qemu.directory());
        }
    }

    /** Returns the objections to the places that a plan names. A place that cannot be examined is refused. */
    List<Finding<String>> objections(VmSpec vm, StoragePlan plan) {
        MoveTargets rules = rules();
        List<String> originals =
                vm.disks().stream().map(DiskSpec::path).filter(plan::covers).toList();
        // A drain names the disks on shares, so that they stay where they are.
        Stream<String> places = Stream.of(
                        List.of(plan.folder()),
                        plan.disks().values(),
                        originals.stream().map(plan::place).toList())
                .flatMap(Collection::stream)
                .filter(place -> !place.isEmpty() && !(Shares.isShared(place) && originals.contains(place)));
        return places.distinct()
                .flatMap(place -> objection(rules, place, originals).stream())
                .limit(1)
                .toList();
    }

    Optional<Finding<String>> objectionTo(String folder) {
        return objection(rules(), folder, List.of());
    }

    private MoveTargets rules() {
        return new MoveTargets(
                spellings(ownFolders.stream().map(Path::toString)),
                spellings(config.localFolder().map(LocalFolder::path).stream()),
                config.moveTargets().map(folders -> spellings(folders.stream())));
    }

    private static List<HostPath> spellings(Stream<String> folders) {
        return folders.flatMap(folder -> PathSpellings.asFarAsKnown(folder).stream())
                .toList();
    }

    private Optional<Finding<String>> objection(MoveTargets rules, String place, List<String> originals) {
        try {
            List<HostPath> spellings = PathSpellings.of(place);
            return rules.objection(new MoveTargets.Target(
                    place,
                    spellings,
                    spellings.stream().anyMatch(files::isReserved),
                    dataFolders(spellings),
                    spellings.stream()
                            .flatMap(path -> files.temporaryFolderOf(path).stream())
                            .filter(folder -> !holdsAll(folder, originals))
                            .findFirst()));
        } catch (IOException | HypervisorException e) {
            return Optional.of(Finding.defeating(
                    MoveFindings.TARGET_REFUSED, "'" + place + "' cannot be examined: " + e, "choose another path"));
        }
    }

    /** Disks that an administrator has put into a temporary folder, as for a trial, lose nothing by moving within it. */
    private boolean holdsAll(HostPath folder, List<String> originals) {
        return !originals.isEmpty()
                && originals.stream()
                        .allMatch(path ->
                                files.temporaryFolderOf(HostPath.of(path)).equals(Optional.of(folder)));
    }

    /** Several agents may share a machine, or keep their data on the same storage. */
    private List<HostPath> dataFolders(List<HostPath> target) {
        Stream<Path> above = target.stream()
                .flatMap(path -> PathSpellings.ofAgent(path.text()).stream())
                .flatMap(path -> Stream.iterate(path, Objects::nonNull, Path::getParent))
                .filter(DataDirectory::isOne);
        return spellings(Stream.concat(Stream.of(config.dataDirectory()), above).map(Path::toString));
    }
}
