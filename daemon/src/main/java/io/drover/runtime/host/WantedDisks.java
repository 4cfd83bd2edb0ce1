package io.drover.runtime.host;

import io.drover.hypervisor.DiskRequests;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.VmId;
import io.drover.model.vm.VmSpec;
import io.drover.runtime.process.Workers;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes and withdraws this host's {@link DiskRequests}. No start waits for that. Thread-safe. */
final class WantedDisks {
    private static final Logger LOG = LoggerFactory.getLogger(WantedDisks.class);

    private final DiskRequests requests;
    private final Workers workers;
    private final Set<VmId> asked = ConcurrentHashMap.newKeySet();

    WantedDisks(DiskRequests requests, Workers workers) {
        this.requests = requests;
        this.workers = workers;
    }

    private interface Change {
        void of(VmSpec vm) throws IOException;
    }

    /** Makes a call that needs a VM's disks, and asks for them if it finds them locked. */
    <T> T wanting(VmSpec vm, Callable<T> call) throws Exception {
        try {
            return call.call();
        } catch (HypervisorException e) {
            if (e.kind() == HypervisorException.Kind.STORAGE_LOCKED
                    || e.kind() == HypervisorException.Kind.IMPORT_FAILED) {
                asked.add(vm.id());
                inBackground(vm, requests::make);
            }
            throw e;
        }
    }

    void areOpen(VmSpec vm) {
        if (asked.remove(vm.id())) {
            inBackground(vm, requests::withdraw);
        }
    }

    private void inBackground(VmSpec vm, Change change) {
        var _ = workers.call(() -> {
            try {
                change.of(vm);
            } catch (IOException e) {
                LOG.warn("vm {}: its old host cannot be asked for its disks: {}", vm.id(), e.toString());
            }
            return null;
        });
    }
}
