package io.drover.qemu.files;

import io.drover.model.Finding;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.VmSpec;
import io.drover.qemu.qmp.QemuFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the distribution's UEFI firmware. Its code stays on the host, and each guest has its own variables. */
public final class UefiFirmware {
    private static final String REMEDY = "install the package ovmf or edk2-ovmf on that host";

    /** The code's places on Debian, Fedora and Arch, best first. The variables' template has VARS for CODE. */
    private static final List<String> PLACES = List.of(
            "/usr/share/OVMF/OVMF_CODE_4M.fd",
            "/usr/share/OVMF/OVMF_CODE.fd",
            "/usr/share/edk2/ovmf/OVMF_CODE.fd",
            "/usr/share/edk2/x64/OVMF_CODE.4m.fd");

    private UefiFirmware() {}

    public static Optional<Finding<String>> objection() {
        return installed().findAny().isPresent()
                ? Optional.empty()
                : Optional.of(Finding.defeating("UNSUPPORTED", "the host has no UEFI firmware", REMEDY));
    }

    /** Returns the code that fits a guest's variables. The firmware comes in several sizes. */
    public static Path codeFor(Path variables) {
        long size = variables.toFile().length();
        return installed()
                .filter(code -> template(code).toFile().length() == size)
                .findFirst()
                .orElseThrow(() -> QemuFailure.refused(
                        "use the UEFI variables in '" + variables + "'",
                        size == 0 ? "the file is missing" : "the host has no firmware for " + size + " bytes of them",
                        size == 0 ? "check that this host reaches the guest's disks" : REMEDY));
    }

    /** Gives a guest its variables at its first start. A host that does not even reach its disks creates nothing. */
    public static void createVariables(VmSpec vm) {
        List<DiskSpec> missing = vm.disks().stream()
                .filter(disk -> !Files.exists(Path.of(disk.path())))
                .toList();
        if (missing.size() != 1 || !missing.get(0).isUefiVariables()) {
            return;
        }
        Path file = Path.of(missing.get(0).path());
        try {
            DiskFiles.replace(
                    file, Files.readAllBytes(template(installed().findFirst().orElseThrow())));
        } catch (IOException e) {
            throw QemuFailure.ofFile("create the UEFI variables '" + file + "'", e);
        }
    }

    private static Stream<Path> installed() {
        return PLACES.stream().map(Path::of).filter(code -> Files.isReadable(code) && Files.isReadable(template(code)));
    }

    private static Path template(Path code) {
        return Path.of(code.toString().replace("_CODE", "_VARS"));
    }
}
