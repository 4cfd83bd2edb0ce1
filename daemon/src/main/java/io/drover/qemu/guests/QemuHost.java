package io.drover.qemu.guests;

import com.sun.management.OperatingSystemMXBean;
import io.drover.config.HypervisorConfig;
import io.drover.hypervisor.HostFacts;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.Finding;
import io.drover.model.vm.MachineSpec;
import io.drover.model.vm.VmSpec;
import io.drover.qemu.files.DiskCopies;
import io.drover.qemu.files.GuestFolder;
import io.drover.qemu.files.UefiFirmware;
import io.drover.qemu.qmp.QemuFailure;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** This host as guests need it: its QEMU, memory and bridges. Thread-safe. */
public final class QemuHost {
    private final HypervisorConfig.Qemu config;
    private final Path root;
    private final InstantSource clock;
    private final Bridges bridges = new Bridges();
    private final OperatingSystemMXBean machine = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private @Nullable QemuAbilities abilities;

    public QemuHost(HypervisorConfig.Qemu config, Path root, InstantSource clock) {
        this.config = config;
        this.root = root;
        this.clock = clock;
    }

    /** Returns the total memory for guests, in bytes. */
    public long memory() {
        return config.memory().orElseGet(machine::getTotalMemorySize);
    }

    /** Returns CPU utilization, 0 to 1. */
    public double cpuLoad() {
        double load = machine.getCpuLoad(); // Negative or NaN until the first measurement.
        return load >= 0 ? Math.min(1, load) : 0;
    }

    public List<String> bridges() {
        return bridges.names();
    }

    public HostFacts facts() {
        QemuAbilities qemu = abilities();
        return new HostFacts(
                memory(),
                Runtime.getRuntime().availableProcessors(),
                qemu.basicFeatures(),
                QemuCommandLine.BASIC.type(),
                "qemu/tcp",
                bridges(),
                "QEMU " + qemu.version(),
                true,
                Optional.empty());
    }

    public synchronized QemuAbilities abilities() {
        return abilities == null ? askAgain() : abilities;
    }

    private synchronized QemuAbilities askAgain() {
        abilities = QemuAbilities.of(config, root);
        return abilities;
    }

    /**
     * Returns what this host lacks for a guest, apart from memory and disks.
     *
     * @param isRunning whether the guest comes by live migration
     */
    public List<Finding<String>> objections(VmSpec vm, boolean isRunning) {
        if (vm.machine().isEmpty()) {
            return List.of();
        }
        MachineSpec wanted = vm.machine().get();
        List<Finding<String>> objections = new ArrayList<>(bridges.objections(vm.networks(), isRunning));
        // QEMU may have been upgraded since it was asked.
        abilities()
                .objection(wanted)
                .flatMap(old -> askAgain().objection(wanted))
                .ifPresent(objections::add);
        if (wanted.firmware() == MachineSpec.Firmware.UEFI) {
            UefiFirmware.objection().ifPresent(objections::add);
        }
        return Collections.unmodifiableList(objections);
    }

    /**
     * Starts QEMU and registers the guest on this host.
     *
     * @param forState whether to wait for incoming state and stay paused until told to run
     */
    public void launch(QemuGuest guest, VmSpec recorded, boolean forState) {
        String what = "start VM '" + recorded.id() + "'";
        QemuCommandLine.check(recorded);
        QemuFailure.refuseFor(what, objections(recorded, false));
        VmSpec spec = DiskCopies.withCurrentDisks(recorded);
        if (!forState) {
            spec.disks().forEach(DiskCopies::requireWhole);
        }
        GuestFolder folder = guest.folder();
        boolean isNew = folder.spec().isEmpty();
        guest.launches();
        folder.keep(spec, clock.instant());
        folder.noteShutdown(false);
        folder.noteMovedDisks(recorded, spec);
        try {
            if (!forState) {
                UefiFirmware.createVariables(spec);
            }
            bridges.plugIn(spec, folder);
            QemuProcess.start(
                    what,
                    QemuCommandLine.guest(config.binary(), abilities().accelerator(), spec, folder, forState),
                    folder.startLog());
        } catch (HypervisorException e) {
            if (guest.process().isEmpty()) {
                Bridges.unplug(folder);
                if (isNew) {
                    folder.forget();
                }
            }
            throw e;
        }
    }
}
