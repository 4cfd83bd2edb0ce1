package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.schema.SchemaClass;
import io.drover.sim.hyperv.storage.SharedStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds a folder on the host's own drives by its name, and deletes it with its contents. Folders cannot be listed. */
record FileMethods(EmulatedHost host) {
    private static final String FOLDER = "Win32_Directory";
    private static final long SHARING_VIOLATION = 15;

    void addTo(HostMethods methods) {
        methods.add(FOLDER, "Delete", (target, inputs) -> delete(host.file(target.text("Name"))));
    }

    Optional<CimObject> folder(SchemaClass type, String name) {
        boolean isThere = type.name().equals(FOLDER)
                && name.matches("[A-Za-z]:\\\\[^.].*")
                && !SharedStorage.isShared(name)
                && Files.isDirectory(host.file(name));
        return isThere ? Optional.of(new CimObject(type).with("Name", name)) : Optional.empty();
    }

    private Map<String, Object> delete(Path folder) {
        boolean isInUse = host.vms().stream()
                .flatMap(vm -> Stream.concat(
                        vm.files().stream(), vm.state.isInMemory() ? vm.diskPaths().stream() : Stream.empty()))
                .anyMatch(path -> host.file(path).startsWith(folder));
        if (isInUse) {
            return MethodResult.of(SHARING_VIOLATION);
        }
        try (Stream<Path> found = Files.walk(folder)) {
            List<Path> deepestFirst = found.sorted(Comparator.reverseOrder()).toList();
            for (Path each : deepestFirst) {
                if (Files.isDirectory(each)) {
                    Files.delete(each);
                } else if (!host.storage().delete(host.hostName(), each)) {
                    return MethodResult.of(SHARING_VIOLATION);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("emulated storage: " + folder, e);
        }
        return MethodResult.of(ReturnCode.DONE);
    }
}
