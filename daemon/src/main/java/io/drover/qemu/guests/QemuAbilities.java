package io.drover.qemu.guests;

import io.drover.config.HypervisorConfig;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.Finding;
import io.drover.model.text.NearMiss;
import io.drover.model.vm.MachineSpec;
import io.drover.model.vm.VmSpec;
import io.drover.qemu.qmp.QmpConnection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What this host's QEMU can do.
 *
 * @param major the first number of its version
 * @param processors the processor models that it knows, each with the features that this host lacks for it
 * @param basicFeatures the features of the basic machine's processor, sorted
 */
public record QemuAbilities(
        Accelerator accelerator,
        int major,
        String version,
        Set<String> machineTypes,
        Map<String, List<String>> processors,
        List<String> basicFeatures) {
    private static final Logger LOG = LoggerFactory.getLogger(QemuAbilities.class);
    private static final int FIRST_TO_EMULATE_SAFELY = 9;

    /**
     * Asks QEMU by starting it without a machine. One call at a time per folder.
     *
     * @throws HypervisorException if it does not start or is too old
     */
    static QemuAbilities of(HypervisorConfig.Qemu config, Path root) {
        return switch (config.accelerator()) {
            case "kvm" -> probe(config.binary(), Accelerator.KVM, root);
            case "auto" ->
                workingKvm(config.binary(), root).orElseGet(() -> probe(config.binary(), Accelerator.TCG, root));
            default -> probe(config.binary(), Accelerator.TCG, root);
        };
    }

    /** Inside some VMs the device opens and runs no guest. It then lacks even the default processor's features. */
    private static Optional<QemuAbilities> workingKvm(String binary, Path root) {
        String why;
        try {
            QemuAbilities kvm = probe(binary, Accelerator.KVM, root);
            List<String> missing = kvm.processors.getOrDefault(MachineSpec.DEFAULT.processor(), List.of());
            if (missing.isEmpty()) {
                return Optional.of(kvm);
            }
            why = "it lacks " + String.join(", ", missing);
        } catch (HypervisorException e) {
            if (e.kind() == Kind.TIMEOUT || e.kind() == Kind.UNREACHABLE) {
                throw e; // A slow answer says nothing about KVM.
            }
            why = String.valueOf(e.getMessage());
        }
        LOG.warn("guests are emulated, which is slow, because KVM does not work here: {}", why);
        return Optional.empty();
    }

    private static QemuAbilities probe(String binary, Accelerator accelerator, Path root) {
        // VM names never start with a dot.
        Path socket = root.resolve(".probe");
        Path pidFile = root.resolve(".probe.pid");
        String what = "ask '" + binary + "' what it can do";
        QemuProcess.start(
                what, QemuCommandLine.probe(binary, accelerator, pidFile, socket), root.resolve(".probe.log"));
        QemuAbilities found;
        try (QmpConnection connection = QmpConnection.open("probe", socket)) {
            found = ask(connection, accelerator);
        } finally {
            QemuProcess.of(pidFile).ifPresent(process -> QemuProcess.kill(what, process, pidFile));
        }
        if (!found.machineTypes.contains(QemuCommandLine.BASIC.type())) {
            throw new HypervisorException(
                    Kind.FAILED,
                    "'" + binary + "' does not know the machine type " + QemuCommandLine.BASIC.type(),
                    "install QEMU 7.2 or newer");
        }
        return found;
    }

    private static QemuAbilities ask(QmpConnection connection, Accelerator accelerator) {
        JsonNode version =
                connection.ask("query-version", QemuGuest.ANSWER_DEADLINE).path("qemu");
        Set<String> types = new HashSet<>();
        connection
                .ask("query-machines", QemuGuest.ANSWER_DEADLINE)
                .forEach(type -> types.add(type.path("name").asString("")));
        Map<String, List<String>> processors = new HashMap<>();
        for (JsonNode model : connection.ask("query-cpu-definitions", QemuGuest.ANSWER_DEADLINE)) {
            List<String> missing = new ArrayList<>();
            model.path("unavailable-features").forEach(feature -> missing.add(feature.asString("")));
            processors.put(model.path("name").asString(""), List.copyOf(missing));
        }
        int major = version.path("major").asInt(0);
        String number = major + "." + version.path("minor").asString("") + "."
                + version.path("micro").asString("");
        return new QemuAbilities(accelerator, major, number, types, processors, basicFeatures(connection));
    }

    private static List<String> basicFeatures(QmpConnection connection) {
        ObjectNode arguments = QmpConnection.arguments().put("type", "static");
        arguments.putObject("model").put("name", QemuCommandLine.BASIC.processor());
        JsonNode properties = connection
                .ask("query-cpu-model-expansion", arguments, QemuGuest.ANSWER_DEADLINE)
                .path("model")
                .path("props");
        return properties.properties().stream()
                .filter(property ->
                        property.getValue().isBoolean() && property.getValue().asBoolean(false))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Returns why this host cannot give a guest its machine; empty if it can. */
    Optional<Finding<String>> objection(MachineSpec machine) {
        if (!machineTypes.contains(machine.type())) {
            return Optional.of(Finding.defeating(
                    "UNSUPPORTED",
                    "QEMU " + version + " does not know the machine type " + machine.type(),
                    "install a newer QEMU on that host, or choose another"));
        }
        List<String> missing = processors.get(machine.processor());
        if (missing == null) {
            return Optional.of(Finding.defeating(
                    "INCOMPATIBLE_CPU",
                    "QEMU " + version + " does not know the processor " + machine.processor()
                            + NearMiss.hint(machine.processor(), List.copyOf(processors.keySet())),
                    "add the VM with a --processor that 'qemu-system-x86_64 -cpu help' lists"));
        }
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(Finding.defeating(
                        "INCOMPATIBLE_CPU",
                        "the host lacks " + String.join(", ", missing) + " for the processor " + machine.processor()
                                + " under " + accelerator,
                        "choose another host, or add the VM with a --processor that all its hosts have"));
    }

    /**
     * Whether a guest must stand still while it is copied, because this QEMU would corrupt it. That can happen only to
     * the basic machine. A boot floppy is taken for a test guest, for which a short blackout matters more.
     */
    public boolean corruptsRunning(VmSpec vm) {
        return accelerator == Accelerator.TCG
                && major < FIRST_TO_EMULATE_SAFELY
                && vm.machine().isEmpty()
                && vm.bootImage().isEmpty()
                && QemuCommandLine.isUnsafeSize(vm.memory());
    }
}
