package io.drover.hyperv.testfailover;

import io.drover.hyperv.guests.Inventory;
import io.drover.model.VmId;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.ScratchNames;
import io.drover.model.vm.VmSpec;
import java.util.List;
import java.util.Locale;

/**
 * A test failover's VM. It names no path, so that a host can be led only into the folder that it has noted.
 *
 * @param tag that of its test failover
 * @param copy see {@link DefinitionPath#copy}
 */
public record Scratch(String tag, int number, String guid, String copy) {
    private static final long MEMORY_BYTES = 256L << 20;

    public Scratch {
        if (!ScratchNames.isTag(tag) || number < 0 || !Inventory.isGuid(guid) || !copy.matches("[\\w-]*")) {
            throw new IllegalArgumentException("test VM " + guid + " (expected: one that a test failover has named)");
        }
        guid = guid.toUpperCase(Locale.ROOT);
    }

    VmId id() {
        return new VmId(ScratchNames.vm(tag, number));
    }

    /** @param folder the test failover's own */
    DefinitionPath definition(String folder) {
        return new DefinitionPath(folder + "\\" + id().value(), guid, copy);
    }

    String disk(String folder) {
        return definition(folder).root() + "\\scratch.vhdx";
    }

    /** Returns what a record would say of it. */
    VmSpec spec(String folder) {
        return VmSpec.of(id(), MEMORY_BYTES)
                .withDisks(List.of(new DiskSpec(disk(folder), "vhdx")))
                .knownAs(guid, definition(folder).file());
    }
}
