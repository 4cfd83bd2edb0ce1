package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.repository.CimXml;
import io.drover.sim.hyperv.schema.Schema;
import java.util.List;
import java.util.Optional;

/**
 * A stand-in for Hyper-V's configuration file, whose real format is not public. It has one object per line, settings
 * first, and also holds a saved guest.
 */
final class VmcxFile {
    private static final String HEAD = "emulated vmcx 1";
    private static final String GUARDIAN = "guardian ";
    private static final String CLUSTERED = "clustered";

    private VmcxFile() {}

    static String format(Vm vm) {
        StringBuilder text = new StringBuilder(HEAD).append('\n');
        text.append("guest ");
        text.append(
                vm.state == EnabledState.SAVED
                        ? vm.guest
                                .map(guest -> guest.boot + " " + guest.counter + " " + guest.bootedAt)
                                .orElse("none")
                        : "none");
        text.append('\n').append(line(vm.settings));
        vm.resources.forEach(each -> text.append(line(each)));
        vm.checkpoints.forEach(each -> text.append(line(each)));
        vm.guardians.forEach(each -> text.append(GUARDIAN).append(each).append('\n'));
        return text.append(vm.isMarkedClustered ? CLUSTERED + "\n" : "").toString();
    }

    private static String line(CimObject object) {
        return CimXml.format(object).replace("\r", "&#13;").replace("\n", "&#10;") + "\n";
    }

    /** Parses a file. Returns empty if it is not in this format. */
    static Optional<Vm> parse(Schema schema, String text) {
        List<String> lines = text.lines().toList();
        if (lines.size() < 3 || !lines.get(0).equals(HEAD)) {
            return Optional.empty();
        }
        CimObject settings = object(schema, lines.get(2));
        Vm vm = new Vm(settings.text("VirtualSystemIdentifier"), settings);
        lines.stream()
                .skip(3)
                .filter(each -> each.startsWith("<"))
                .map(each -> object(schema, each))
                .forEach(each -> (each.type().equals(settings.type()) ? vm.checkpoints : vm.resources).add(each));
        lines.stream()
                .filter(each -> each.startsWith(GUARDIAN))
                .forEach(each -> vm.guardians.add(each.substring(GUARDIAN.length())));
        vm.isMarkedClustered = lines.contains(CLUSTERED);
        String[] guest = lines.get(1).split(" ", -1);
        if (guest.length == 4) {
            GuestMemory saved = new GuestMemory(Long.parseLong(guest[1]), java.time.Instant.parse(guest[3]));
            saved.counter = Long.parseLong(guest[2]);
            vm.guest = Optional.of(saved);
            vm.state = EnabledState.SAVED;
        }
        return Optional.of(vm);
    }

    private static CimObject object(Schema schema, String line) {
        return CimXml.parse(schema, Schema.VIRTUALIZATION, "", line);
    }
}
