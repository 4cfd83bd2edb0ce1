package io.drover.runtime.watchdog;

import io.drover.hyperv.guests.WorkerProcess.Survey;
import io.drover.model.VmId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Logs the worker process of each running VM, or an error if the watchdog process could not end it. The test is repeated, because
 * a watchdog process usually starts before the VMs do. Not thread-safe.
 */
final class WorkerSelfTest {
    private enum WorkerSighting {
        FOUND,
        /** The VM may have stopped since it was listed. */
        MISSED_ONCE,
        MISSING
    }

    private final Supplier<Survey> workers;
    private final Logger log;
    private final Map<String, WorkerSighting> sightings = new HashMap<>();

    WorkerSelfTest(Supplier<Survey> workers, Logger log) {
        this.workers = workers;
        this.log = log;
    }

    /** Looks for the workers that have not been found yet. Takes the GUIDs of the running VMs from a new listing. */
    void check(Map<VmId, String> running) {
        sightings.keySet().retainAll(running.values());
        if (running.values().stream().allMatch(guid -> sightings.get(guid) == WorkerSighting.FOUND)) {
            return;
        }
        Survey survey = workers.get();
        running.forEach((vm, guid) -> {
            WorkerSighting before = sightings.get(guid);
            List<Long> ids = survey.processIdsOf(guid);
            if (before != WorkerSighting.FOUND && !ids.isEmpty()) {
                sightings.put(guid, WorkerSighting.FOUND);
                log.info("vm {} runs in worker process {}, which the watchdog process may end", vm, ids.get(0));
            } else if (before == null) {
                sightings.put(guid, WorkerSighting.MISSED_ONCE);
            } else if (before == WorkerSighting.MISSED_ONCE) {
                sightings.put(guid, WorkerSighting.MISSING);
                log.error(
                        "cannot end the worker process of vm {}, which would keep running if Hyper-V hangs when the lease ends: {}",
                        vm,
                        survey.problems().stream().findFirst().orElse("no vmwp.exe has its GUID " + guid));
            }
        });
    }
}
