package io.drover.sim.hyperv.host;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Stand-ins for the files beside a definition. A .vmgs counts the boots of a TPM, and a .vmrs holds a saved guest. */
final class StateFiles {
    static final String NO_MEMORY = "emulated vmrs\n";

    /** The size of a .vmrs that holds no memory. */
    static final long EMPTY_BYTES = 48 << 10;

    static final String STOP_ACTION = "AutomaticShutdownAction";
    static final long STOP_ACTION_SHUT_DOWN = 4;
    private static final long STOP_ACTION_SAVE = 3;

    private static final Pattern GUEST_STATE = Pattern.compile("emulated vmgs\ntpm (\\d{1,18})\n");
    private static final Pattern MEMORY = Pattern.compile(NO_MEMORY + "guest (\\d{1,18}) (\\d{1,18}) (\\S+Z)\n");

    private StateFiles() {}

    static String guestState(long tpmCount) {
        return "emulated vmgs\ntpm " + tpmCount + "\n";
    }

    /** Returns the count in a .vmgs; 0 if it is missing or damaged. */
    static long tpmCount(EmulatedHost host, Path file) {
        return read(host, file, GUEST_STATE)
                .map(parts -> Long.parseLong(parts.group(1)))
                .orElse(0L);
    }

    static String memory(Vm vm) {
        return vm.guest
                .filter(_ -> vm.state == EnabledState.SAVED)
                .map(guest -> NO_MEMORY + "guest " + guest.boot + " " + guest.counter + " " + guest.bootedAt + "\n")
                .orElse(NO_MEMORY);
    }

    /** Returns the size of a VM's .vmrs. Hyper-V reserves room for the memory if the automatic stop action is to save. */
    static long memoryBytes(Vm vm) {
        boolean isReserved = vm.state.isInMemory() && vm.settings.number(STOP_ACTION) == STOP_ACTION_SAVE;
        return isReserved || vm.state == EnabledState.SAVED ? vm.memory() << 20 : EMPTY_BYTES;
    }

    /** Returns the guest in a .vmrs, if there is one. */
    static Optional<GuestMemory> savedGuest(EmulatedHost host, String path) {
        return read(host, host.file(path), MEMORY).map(parts -> {
            GuestMemory saved = new GuestMemory(Long.parseLong(parts.group(1)), Instant.parse(parts.group(3)));
            saved.counter = Long.parseLong(parts.group(2));
            return saved;
        });
    }

    private static Optional<Matcher> read(EmulatedHost host, Path file, Pattern format) {
        return host.storage().header(file).map(format::matcher).filter(Matcher::matches);
    }
}
