package io.drover.hyperv.testfailover;

import io.drover.config.HypervisorConfig;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervConnection;
import io.drover.hyperv.failover.FailoverParts;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.guests.VmPower;
import io.drover.hyperv.wsman.CimException;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.ScratchRemovals;
import io.drover.model.update.TestStart;
import io.drover.model.vm.ScratchNames;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a small VM on this host's own disks and removes it, to show that a rolling update has not broken starts. What an
 * earlier agent has left of one is cleared away by {@link #tend}. Blocks; use from one thread at a time.
 */
public final class TestVm implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TestVm.class);

    /** For so long, Hyper-V may still define a VM whose call has timed out, or was made by an agent that has crashed. */
    private static final Duration LINGERING = Duration.ofMinutes(5);

    /** Hyper-V's own default folder for VMs. It serves if an administrator has put the default on a share. */
    private static final String ORIGINAL_FOLDER = "C:\\ProgramData\\Microsoft\\Windows\\Hyper-V";

    private final InstantSource clock;
    private final HostCalls calls;
    private final ScratchNote note;
    private final ScratchClearing clearing;
    private Instant begunAt;
    private String lastTrouble = "";

    /** Reads the note of an earlier agent, and does not contact the host. */
    public TestVm(
            String node,
            HypervisorConfig.Hyperv config,
            FailoverParts parts,
            Path dataFolder,
            ScratchRemovals removals) {
        this.clock = parts.clock();
        this.begunAt = clock.instant();
        this.calls = new HostCalls(HypervConnection.open(config, exchange -> {}), parts.timer());
        this.note = new ScratchNote(dataFolder, "test-vm");
        this.clearing =
                new ScratchClearing(calls, parts.files(), note, removals, new Patience(parts, () -> false), node);
    }

    public TestStart start() {
        try {
            clear(false);
            begunAt = clock.instant();
            String tag = TestFailoverSteps.newTag();
            note.beginLocally(
                    tag, new ScratchBuilder(calls).localDefaultFolder().orElse(ORIGINAL_FOLDER));
            createAndStart(tag);
            return TestStart.STARTED;
        } catch (HypervisorException | CimException | TestFailoverFailure e) {
            return TestStart.failed(cause(e));
        } finally {
            tend();
        }
    }

    /** The VM's name means nothing to the reader, and would crowd out the host's own words. */
    private static String cause(RuntimeException failure) {
        return String.valueOf(failure.getMessage()).replaceFirst("^cannot bring VM '[^']*' into the state \\w+: ", "");
    }

    private void createAndStart(String tag) {
        Scratch asked =
                new Scratch(tag, ScratchNames.OF_UPDATE, UUID.randomUUID().toString(), "");
        ScratchBuilder builder = new ScratchBuilder(calls);
        Inventory inventory = new Inventory(calls);
        builder.define(
                asked.spec(note.folder()), asked.definition(note.folder()).root());
        SystemFacts made = Inventory.find(inventory.systems(), asked.id(), "")
                .orElseThrow(() -> TestFailoverFailure.hindered("the host does not list the VM that it has defined"));
        builder.equip(new Scratch(tag, asked.number(), made.guid(), "").spec(note.folder()));
        new VmPower(calls, inventory).start(asked.id(), made);
    }

    /** Removes a test VM that is left over. Call it at the start, and every few seconds. */
    public void tend() {
        try {
            clear(clock.instant().isBefore(begunAt.plus(LINGERING)));
            lastTrouble = "";
        } catch (HypervisorException | CimException | TestFailoverFailure e) {
            if (!lastTrouble.equals(e.getMessage())) {
                LOG.warn("the test VM of a rolling update is not removed: {}; it is tried again", e.getMessage());
            }
            lastTrouble = String.valueOf(e.getMessage());
        }
    }

    private void clear(boolean lingers) {
        if (!note.tag().isEmpty() && (new LocalScratchClearing(clearing).run() || !lingers)) {
            note.end();
        }
    }

    @Override
    public void close() {
        calls.close();
    }
}
