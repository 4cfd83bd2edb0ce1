package io.drover.hypervisor.qemu;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.drover.config.HypervisorConfig;
import io.drover.model.DiskSpec;
import io.drover.model.VmSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Builds QEMU command lines. A migration needs identical machines on both sides, so nothing here depends on the host.
 */
final class QemuCommandLine {
    /** Precedes the path of the serial log. QEMU appends, so that a full log can be emptied under it. */
    static final String SERIAL_PORT = "file,id=serial0,append=on,path=";

    /** The versioned machine type of all guests. */
    static final String MACHINE = "pc-i440fx-7.2";

    /** The processor model of all guests. */
    static final String PROCESSOR = "qemu64";

    private static final Set<String> FORMATS = Set.of("raw", "qcow2", "vhdx");

    /** The machine has two disk controllers with two disks each. */
    private static final int DISKS_MAX = 4;

    private QemuCommandLine() {}

    /**
     * Returns the arguments for a guest.
     *
     * @param held whether to wait for incoming state and stay paused until told to run
     * @throws io.drover.hypervisor.HypervisorException if the machine type cannot support the specification
     */
    static List<String> guest(HypervisorConfig.Qemu config, VmSpec vm, GuestFolder folder, Path serial, boolean held) {
        check(vm);
        List<String> line = base(config, folder.pidFile(), folder.sockets());
        add(line, "-name", "guest=" + vm.id().plain());
        add(line, "-machine", MACHINE, "-cpu", PROCESSOR, "-vga", "none", "-rtc", "base=utc");
        add(line, "-m", "size=" + vm.memory() + "B", "-smp", Integer.toString(vm.cpus()));
        add(line, "-chardev", SERIAL_PORT + serial, "-serial", "chardev:serial0");
        if (!vm.bootImage().isEmpty()) {
            ObjectNode image = Json.object().put("driver", "raw").put("node-name", "boot");
            image.put("read-only", true).putObject("file").put("driver", "file").put("filename", vm.bootImage());
            add(line, "-blockdev", Json.text(image), "-device", "floppy,drive=boot");
        }
        add(line, "-boot", vm.bootImage().isEmpty() ? "c" : "a");
        for (int i = 0; i < vm.disks().size(); i++) {
            addDisk(line, i, vm.disks().get(i));
        }
        if (held) {
            add(line, "-S", "-incoming", "defer");
        }
        return line;
    }

    /** Returns the arguments for a QEMU that has no machine and only answers queries. */
    static List<String> probe(HypervisorConfig.Qemu config, Path pidFile, Path socket) {
        List<String> line = base(config, pidFile, List.of(socket));
        add(line, "-machine", "none", "-S");
        return line;
    }

    private static List<String> base(HypervisorConfig.Qemu config, Path pidFile, List<Path> sockets) {
        List<String> line = new ArrayList<>(List.of(config.binary(), "-daemonize", "-pidfile", pidFile.toString()));
        sockets.forEach(socket -> add(line, "-qmp", "unix:" + socket + ",server=on,wait=off"));
        add(line, "-nodefaults", "-no-user-config", "-display", "none");
        add(line, "-accel", config.accelerator().equals("tcg") ? "tcg,thread=single" : config.accelerator());
        return line;
    }

    /**
     * QEMU's image lock prevents a guest from running twice. It passes to a migration target only when the target runs.
     * A disk error pauses the guest instead of being reported to it.
     */
    private static void addDisk(List<String> line, int number, DiskSpec disk) {
        String name = "disk" + number;
        ObjectNode drive = Json.object().put("driver", disk.format()).put("node-name", name);
        drive.putObject("file")
                .put("driver", "file")
                .put("filename", disk.path())
                .put("locking", "on");
        add(line, "-blockdev", Json.text(drive));
        String place = ",bus=ide." + number / 2 + ",unit=" + number % 2;
        add(line, "-device", "ide-hd,drive=" + name + place + ",werror=stop,rerror=stop");
    }

    private static void check(VmSpec vm) {
        String what = "make a QEMU guest of VM '" + vm.id() + "'";
        if (vm.disks().size() > DISKS_MAX) {
            throw QemuFailure.refused(
                    what, vm.disks().size() + " disks (expected: at most " + DISKS_MAX + ")", "remove disks from it");
        }
        if (!vm.networks().isEmpty()) {
            throw QemuFailure.refused(
                    what,
                    "networks " + vm.networks() + " (expected: none, this host has no virtual switches)",
                    "remove the networks from it");
        }
        for (DiskSpec disk : vm.disks()) {
            if (!FORMATS.contains(disk.format())) {
                throw QemuFailure.refused(
                        what,
                        "format '" + disk.format() + "' of disk '" + disk.path() + "' (expected: raw, qcow2 or vhdx)",
                        "correct the format");
            }
        }
    }

    private static void add(List<String> line, String... arguments) {
        line.addAll(List.of(arguments));
    }
}
