package io.drover.qemu.guests;

import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.MachineSpec;
import io.drover.model.vm.VmSpec;
import io.drover.qemu.files.DiskFiles;
import io.drover.qemu.files.GuestFolder;
import io.drover.qemu.files.UefiFirmware;
import io.drover.qemu.qmp.Json;
import io.drover.qemu.qmp.QemuFailure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/**
 * Builds QEMU command lines. A migration needs identical machines on both sides, so whatever the guest sees follows from
 * its specification and the accelerator. A device may be added only together with a new field in {@link MachineSpec}.
 */
public final class QemuCommandLine {
    /** The machine of a guest that has none on record. It has no other devices than its disks and a serial port. */
    static final MachineSpec BASIC =
            new MachineSpec("pc-i440fx-7.2", "qemu64", MachineSpec.Firmware.BIOS, MachineSpec.DiskBus.IDE, List.of());

    /** Finds a log to which QEMU appends, so that it can be emptied. Earlier releases started guests with the first form. */
    public static final Pattern SERIAL_LOG =
            Pattern.compile(".*id=serial0,(?:append=on,path|.*logappend=on,logfile)=(.*)");

    private static final Set<String> FORMATS = Set.of("raw", "qcow2", "vhdx", DiskSpec.UEFI_VARIABLES);
    private static final int IDE_DISKS_MAX = 4;
    private static final int VIRTIO_DISKS_MAX = 16;

    /**
     * Before version 9, emulation misses some of a moving guest's writes if its memory is a multiple of this. The guest
     * then arrives corrupted.
     */
    private static final long UNSAFE_MULTIPLE = 256 << 10;

    /** QEMU rounds the memory up to a multiple of this. */
    private static final long MEMORY_STEP = 8 << 10;

    private final List<String> line = new ArrayList<>();

    private QemuCommandLine(String binary, Accelerator accelerator, Path pidFile, List<Path> sockets) {
        add(binary, "-daemonize", "-pidfile", pidFile.toString());
        sockets.forEach(socket -> add("-qmp", "unix:" + socket + ",server=on,wait=off"));
        add("-nodefaults", "-no-user-config", "-display", "none");
        add("-accel", accelerator == Accelerator.TCG ? "tcg,thread=single" : "kvm");
    }

    /** Returns the arguments for a QEMU that has no machine and only answers queries. */
    static List<String> probe(String binary, Accelerator accelerator, Path pidFile, Path socket) {
        QemuCommandLine probe = new QemuCommandLine(binary, accelerator, pidFile, List.of(socket));
        probe.add("-machine", "none", "-S");
        return probe.line;
    }

    /**
     * Returns the arguments for a guest that has passed {@link #check}.
     *
     * @param held whether to wait for incoming state and stay paused until told to run
     */
    static List<String> guest(String binary, Accelerator accelerator, VmSpec vm, GuestFolder folder, boolean held) {
        QemuCommandLine guest = new QemuCommandLine(binary, accelerator, folder.pidFile(), folder.sockets());
        MachineSpec machine = vm.machine().orElse(BASIC);
        guest.add("-name", "guest=" + vm.id().plain(), "-machine", machine.type(), "-rtc", "base=utc");
        guest.add("-cpu", machine.processor() + (vm.machine().isPresent() ? ",enforce=on" : ""));
        guest.add("-m", "size=" + memory(vm, accelerator) + "B", "-smp", Integer.toString(vm.cpus()), "-vga", "none");
        guest.add("-chardev", socket("serial0", folder.console()) + ",logappend=on,logfile=" + folder.nextSerialLog());
        guest.add("-serial", "chardev:serial0");
        guest.addBootImage(vm.bootImage(), machine);
        guest.addDisks(vm.disks(), machine);
        if (vm.machine().isPresent()) {
            guest.addDevices(machine, folder);
        }
        if (held) {
            guest.add("-S", "-incoming", "defer");
        }
        return guest.line;
    }

    /** A basic machine keeps its exact size, or it could not move to and from earlier releases. */
    private static long memory(VmSpec vm, Accelerator accelerator) {
        boolean isPadded = vm.machine().isPresent() && accelerator == Accelerator.TCG && isUnsafeSize(vm.memory());
        return vm.memory() + (isPadded ? MEMORY_STEP : 0);
    }

    /** Whether QEMU before version 9 corrupts an emulated guest with this many bytes that runs while it moves. */
    static boolean isUnsafeSize(long memory) {
        return Math.floorMod(-memory, UNSAFE_MULTIPLE) < MEMORY_STEP;
    }

    private void addBootImage(String image, MachineSpec machine) {
        if (!image.isEmpty()) {
            addReadOnly("boot", image);
            if (isQ35(machine)) {
                add("-device", "isa-fdc");
            }
            add("-device", "floppy,drive=boot");
        }
        add("-boot", image.isEmpty() ? "c" : "a");
    }

    /** A disk error pauses the guest instead of being reported to it. */
    private void addDisks(List<DiskSpec> disks, MachineSpec machine) {
        int slot = 0;
        for (int i = 0; i < disks.size(); i++) {
            DiskSpec disk = disks.get(i);
            add("-blockdev", Json.text(DiskFiles.node(diskNode(i), disk)));
            if (disk.isUefiVariables()) {
                addReadOnly(
                        "firmware", UefiFirmware.codeFor(Path.of(disk.path())).toString());
                add("-machine", "pflash0=firmware,pflash1=" + diskNode(i));
            } else {
                add("-device", diskDevice(machine, slot++) + ",drive=" + diskNode(i) + ",werror=stop,rerror=stop");
            }
        }
    }

    private static String diskDevice(MachineSpec machine, int slot) {
        if (machine.diskBus() == MachineSpec.DiskBus.VIRTIO) {
            return "virtio-blk-pci";
        }
        return isQ35(machine) ? "ide-hd,bus=ide." + slot : "ide-hd,bus=ide." + slot / 2 + ",unit=" + slot % 2;
    }

    private void addDevices(MachineSpec machine, GuestFolder folder) {
        for (int i = 0; i < machine.macAddresses().size(); i++) {
            add("-netdev", "tap,id=" + netdev(i) + ",ifname=" + folder.tap(i) + ",script=no,downscript=no");
            // A boot ROM would be part of every migration, and its size differs between distributions.
            add(
                    "-device",
                    "virtio-net-pci,romfile=,netdev=" + netdev(i) + ",mac="
                            + machine.macAddresses().get(i));
        }
        // Some boot loaders and Windows do not start without a screen.
        add("-device", "VGA,vgamem_mb=4");
        add("-device", "virtio-serial-pci", "-chardev", socket("agent", folder.guestAgent()));
        add("-device", "virtserialport,chardev=agent,name=org.qemu.guest_agent.0");
        // QEMU ends when the guest panics, which counts as a failure and restarts it. A pause would last forever.
        add("-device", "pvpanic", "-action", "panic=shutdown");
    }

    /** Returns the name of a disk's block node in a QEMU that has just started. */
    public static String diskNode(int disk) {
        return "disk" + disk;
    }

    /** Returns the name of the host's end of a network card. */
    static String netdev(int card) {
        return "net" + card;
    }

    /**
     * Checks what no host could run.
     *
     * @throws HypervisorException if the specification does not fit its machine
     */
    static void check(VmSpec vm) {
        String what = "make a QEMU guest of VM '" + vm.id() + "'";
        MachineSpec machine = vm.machine().orElse(BASIC);
        long disks = vm.disks().stream().filter(disk -> !disk.isUefiVariables()).count();
        int most = machine.diskBus() == MachineSpec.DiskBus.IDE ? IDE_DISKS_MAX : VIRTIO_DISKS_MAX;
        if (disks > most) {
            throw QemuFailure.refused(what, disks + " disks (expected: at most " + most + ")", "remove disks from it");
        }
        if (vm.networks().size() != machine.macAddresses().size()) {
            throw QemuFailure.refused(
                    what,
                    "its record has no MAC addresses for networks " + vm.networks(),
                    "remove it and add it again");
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

    private void addReadOnly(String name, String file) {
        ObjectNode image = Json.object().put("driver", "raw").put("node-name", name);
        image.put("read-only", true).putObject("file").put("driver", "file").put("filename", file);
        add("-blockdev", Json.text(image));
    }

    private static String socket(String id, Path path) {
        return "socket,id=" + id + ",path=" + path + ",server=on,wait=off";
    }

    private static boolean isQ35(MachineSpec machine) {
        return machine.type().startsWith("pc-q35");
    }

    private void add(String... arguments) {
        line.addAll(List.of(arguments));
    }
}
