package io.drover.qemu.guests;

import io.drover.model.VmId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the QEMU processes of one folder of guests, without touching a disk. Thread-safe. */
final class GuestProcesses {
    private final Pattern pidFile;

    /**
     * The processes that are no guests. Reading a command line waits for a lock of its process, so it is done once. None of
     * them can become a guest, because QEMU forks after it has started.
     */
    private final Set<ProcessHandle> others = ConcurrentHashMap.newKeySet();

    GuestProcesses(Path root) {
        pidFile = Pattern.compile(Pattern.quote("\0-pidfile\0" + root + "/") + "([A-Za-z0-9][A-Za-z0-9._-]*)/pid\0");
    }

    /** Returns the processes by their guests' plain names. */
    Map<VmId, List<ProcessHandle>> find() {
        Set<ProcessHandle> all = ProcessHandle.allProcesses().collect(Collectors.toCollection(HashSet::new));
        others.retainAll(all);
        all.removeAll(others);
        Map<VmId, List<ProcessHandle>> found = new TreeMap<>();
        for (ProcessHandle process : all) {
            String arguments = QemuProcess.arguments(process);
            Matcher guest = pidFile.matcher(arguments);
            if (guest.find()) {
                found.computeIfAbsent(new VmId(guest.group(1)), _ -> new ArrayList<>())
                        .add(process);
            } else if (!arguments.isEmpty()) {
                others.add(process);
            }
        }
        return found;
    }
}
