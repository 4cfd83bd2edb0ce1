package io.drover.hyperv.guests;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.InstanceText;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.util.List;

/** Gives a VM that is off the memory and processors of its record. Blocks; thread-safe. */
public final class VmSizes {
    private static final String MEMORY = "Msvm_MemorySettingData";
    private static final String PROCESSORS = "Msvm_ProcessorSettingData";
    private static final String QUANTITY = "VirtualQuantity";
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final HostCalls calls;

    public VmSizes(HostCalls calls) {
        this.calls = calls;
    }

    /** Writes the size and reads it back, because hosts have been seen to accept a setting and drop it. */
    public void apply(VmSpec vm, String guid) {
        String what = "cannot change the memory and processors of VM '" + vm.id() + "'";
        long mebibytes = vm.memory() >> 20;
        CimInstance memory = settings(what, MEMORY, guid);
        InstanceText.Builder newMemory = changed(MEMORY, memory, mebibytes);
        // Dynamic memory keeps its range, widened to include the new startup size.
        boolean isDynamic = memory.bool("DynamicMemoryEnabled").orElse(false);
        long least = isDynamic ? memory.uint64("Reservation").orElse(mebibytes) : mebibytes;
        long most = isDynamic ? memory.uint64("Limit").orElse(mebibytes) : mebibytes;
        newMemory.uint64("Reservation", Math.min(least, mebibytes)).uint64("Limit", Math.max(most, mebibytes));
        InstanceText.Builder newProcessors = changed(PROCESSORS, settings(what, PROCESSORS, guid), vm.cpus());
        calls.modifyResources(what, List.of(newMemory.build(), newProcessors.build()), LIMIT);
        if (settings(what, MEMORY, guid).uint64(QUANTITY).orElse(0) != mebibytes
                || settings(what, PROCESSORS, guid).uint64(QUANTITY).orElse(0) != vm.cpus()) {
            throw ErrorCodes.exception(what, HypervProblem.NOT_KEPT, "");
        }
    }

    private CimInstance settings(String what, String type, String guid) {
        return calls.settings(type, guid).stream()
                .findFirst()
                .orElseThrow(() -> ErrorCodes.exception(what, HypervProblem.NOT_FOUND, ""));
    }

    private static InstanceText.Builder changed(String type, CimInstance settings, long quantity) {
        return InstanceText.of(type)
                .string("InstanceID", settings.requiredText("InstanceID"))
                .uint64(QUANTITY, quantity);
    }
}
