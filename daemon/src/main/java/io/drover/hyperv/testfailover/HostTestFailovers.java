package io.drover.hyperv.testfailover;

import io.drover.config.HypervisorConfig;
import io.drover.engine.placement.Repair.Answer;
import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervConnection;
import io.drover.hyperv.failover.FailoverParts;
import io.drover.hyperv.failover.Reversion;
import io.drover.hyperv.failover.TestedAbility;
import io.drover.hyperv.files.RefusedCopy;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.host.Capacity;
import io.drover.hyperv.management.HostOffers;
import io.drover.hyperv.testfailover.TestFailoverHost.Portrait;
import io.drover.hyperv.testfailover.TestFailoverHost.Readiness;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.WsmanExchange;
import io.drover.hypervisor.Announcer;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.ScratchRemovals;
import io.drover.model.Finding;
import io.drover.model.vm.ScratchNames;
import io.drover.model.vm.Shares;
import io.drover.model.vm.VmSpec;
import io.drover.platform.polling.MonotonicClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This host's part in test failovers, one at a time. A test failover that it finds at its start, or of which it hears no more, is
 * cleared away by {@link #tend}. Thread-safe.
 */
public final class HostTestFailovers implements PlannedFailoverHost, AutoCloseable {
    /** A test failover whose leader has been silent for so long is abandoned. */
    public static final Duration SILENCE = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(HostTestFailovers.class);

    /** For so long the other host of an abandoned test failover may still be sending a VM. */
    private static final Duration LINGERING = Duration.ofMinutes(5);

    private static final Duration BUILD_KEPT = Duration.ofMinutes(1);

    private final String node;
    private final HypervisorConfig.Hyperv config;
    private final FailoverParts parts;
    private final HostResults results;
    private final ScratchRemovals removals;
    private final Function<String, Optional<Finding<String>>> limits;
    private final ScratchNote note;
    private final HostCalls calls;
    private final Consumer<WsmanExchange> wire;

    /** Held for each act, and for the clearing. */
    private final Object turn = new Object();

    /** Present while a test failover goes on. A note without it is to be cleared away. */
    private volatile Optional<ScratchWork> work = Optional.empty();

    private volatile boolean isGivenUp;
    private volatile Instant heardAt;
    private volatile Instant buildReadAt = Instant.MIN;
    private String lastTrouble = "";

    /**
     * Reads the note of an earlier agent, and does not contact the host.
     *
     * @param limits returns why a folder is no place for a VM's files on this host
     */
    public HostTestFailovers(
            String node,
            HypervisorConfig.Hyperv config,
            FailoverParts parts,
            Path dataFolder,
            HostResults results,
            ScratchRemovals removals,
            Function<String, Optional<Finding<String>>> limits) {
        this(node, config, parts, dataFolder, results, removals, limits, exchange -> {});
    }

    /** The same, with a listener for the traffic to the host. */
    HostTestFailovers(
            String node,
            HypervisorConfig.Hyperv config,
            FailoverParts parts,
            Path dataFolder,
            HostResults results,
            ScratchRemovals removals,
            Function<String, Optional<Finding<String>>> limits,
            Consumer<WsmanExchange> wire) {
        this.wire = wire;
        this.node = node;
        this.config = config;
        this.parts = parts;
        this.results = results;
        this.removals = removals;
        this.limits = limits;
        this.note = new ScratchNote(dataFolder);
        this.calls = new HostCalls(HypervConnection.open(config, wire), parts.timer());
        this.heardAt = parts.clock().instant();
    }

    private interface Task<T> {
        T run() throws IOException;
    }

    private static <T> T worded(Task<T> task) {
        try {
            return task.run();
        } catch (HypervisorException e) {
            throw TestFailoverFailure.hindered(e);
        } catch (CimException e) {
            throw TestFailoverFailure.hindered(ErrorCodes.exception("the host's response is not valid", e));
        } catch (IOException e) {
            throw TestFailoverFailure.hindered(e);
        }
    }

    @Override
    public String name() {
        return node;
    }

    @Override
    public Readiness examine(String asked, boolean restartsService) {
        return worded(() -> {
            String folder = asked.isEmpty() ? ownChoice() : asked;
            requireFit(folder);
            if (restartsService) {
                VmmsControl.requireNoOtherGuest(calls, note.tag());
            }
            HostOffers offers = HostOffers.read(calls);
            results.buildIs(offers.windows());
            return new Readiness(
                    folder,
                    offers.windows(),
                    List.copyOf(offers.guardians().orElse(Set.of())),
                    results.at(folder),
                    new ScratchHandles(config, parts).obstacle(folder));
        });
    }

    /** Returns the host's VMs, apart from those of its test failover. */
    List<SystemFacts> otherVms() {
        String tag = note.tag();
        return worded(new Inventory(calls)::systems).stream()
                .filter(vm -> !ScratchNames.isVmOf(tag, vm.name()))
                .toList();
    }

    private String ownChoice() {
        return config.folders().stream()
                .filter(Shares::isShared)
                .findFirst()
                .orElseThrow(() -> TestFailoverFailure.hindered(
                        "neither the cluster's VMs nor hypervisor.folders name a share; name one with --folder"));
    }

    @Override
    public ReplicaEndpoint examineReplicaServer() {
        requireIdle();
        return worded(() -> ReplicaEndpoint.read(calls));
    }

    private void requireIdle() {
        if (!note.tag().isEmpty()) {
            throw TestFailoverFailure.hindered(
                    work.isPresent()
                            ? "another test failover is under way there"
                            : "it is still cleaning up after an earlier test failover, in " + note.folder());
        }
    }

    private void requireFit(String folder) throws IOException {
        requireIdle();
        if (!Shares.isShared(folder) || folder.contains("/") || folder.matches(".*\\\\[. ]+(\\\\.*)?")) {
            throw TestFailoverFailure.hindered("the folder is '" + folder + "' (expected: a full path on a share)");
        }
        limits.apply(folder).ifPresent(objection -> {
            throw TestFailoverFailure.hindered(objection.text() + "; " + objection.remedy());
        });
        var _ = parts.files().list(folder);
    }

    @Override
    public void begin(String tag, String folder) {
        begin(tag, () -> {
            requireFit(folder);
            note.begin(tag, folder);
            ScratchClearing clearing = clearing(() -> isGivenUp);
            clearing.mark();
            return clearing;
        });
    }

    @Override
    public void beginLocally(String tag) {
        begin(tag, () -> {
            requireIdle();
            note.beginLocally(tag, new ScratchBuilder(calls).defaultFolder());
            return clearing(() -> isGivenUp);
        });
    }

    private void begin(String tag, Task<ScratchClearing> noting) {
        if (!ScratchNames.isTag(tag)) {
            throw new IllegalArgumentException("tag '" + tag + "' (expected: twelve hexadecimal digits)");
        }
        synchronized (turn) {
            ScratchClearing clearing = worded(noting);
            isGivenUp = false;
            heardAt = parts.clock().instant();
            work = Optional.of(worded(() -> new ScratchWork(config, parts, clearing, wire)));
        }
    }

    MonotonicClock timer() {
        return parts.timer();
    }

    private ScratchClearing clearing(BooleanSupplier isOver) {
        return new ScratchClearing(calls, parts.files(), note, removals, new Patience(parts, isOver), node);
    }

    /** Notes that a test failover's leader is still there. Does not block. */
    public void hear(String tag) {
        if (note.tag().equals(tag) && work.isPresent()) {
            heardAt = parts.clock().instant();
        }
    }

    @Override
    public Answer act(ScratchAct act, Scratch vm, String argument) {
        return inTurn(vm, () -> work.orElseThrow().act(act, vm, argument));
    }

    /** Stops vmms although guests may be in memory. No other agent can ask for that. */
    void stopServiceBesideGuests(Scratch vm) {
        boolean _ = inTurn(vm, () -> {
            new VmmsControl(calls, note, new Patience(parts, () -> isGivenUp)).stopBesideGuests();
            return true;
        });
    }

    @Override
    public PauseTimes timePause(List<Scratch> vms) {
        if (vms.size() > PauseTimes.READS
                || vms.stream().map(Scratch::tag).distinct().count() != 1) {
            throw new IllegalArgumentException(
                    vms.size() + " test VMs (expected: 1 to " + PauseTimes.READS + " of the same test failover)");
        }
        return inTurn(vms.get(0), () -> work.orElseThrow().timePause(vms));
    }

    @Override
    public Portrait describe(Scratch vm) {
        return inTurn(vm, () -> work.orElseThrow().describe(vm));
    }

    @Override
    public Map<String, String> digests(Scratch vm) {
        return inTurn(vm, () -> work.orElseThrow().digests(vm));
    }

    private <T> T inTurn(Scratch vm, Task<T> task) {
        synchronized (turn) {
            if (work.isEmpty() || isGivenUp || !note.tag().equals(vm.tag())) {
                throw new TestFailoverFailure(
                        TestFailoverFailure.Blame.INTERRUPTION,
                        "the agent of " + node + " has abandoned the test failover, or has been restarted");
            }
            return worded(task);
        }
    }

    @Override
    public void end(String tag, Optional<HostResult> result) {
        try {
            result.ifPresent(results::keep);
        } finally {
            if (!tag.isEmpty() && note.tag().equals(tag)) {
                isGivenUp = true;
                clear(tag, false);
            }
        }
    }

    @Override
    public void keepPlannedFailoverResult(boolean hasPassed) {
        results.plannedFailover().keep(hasPassed);
    }

    public Reversion reversion() {
        return new Reversion(calls, parts.files());
    }

    /**
     * Does this host's part in a {@link Reversion}, and returns whether that is complete. The refusal is what a test
     * failover would have found, so it counts as one, unless this host has passed a test and was not the one to refuse.
     */
    public boolean revert(VmSpec vm, RefusedCopy copy, Announcer acts) {
        String build = HostOffers.read(calls).windows();
        results.buildIs(build);
        Reversion.Outcome outcome;
        synchronized (turn) {
            outcome = reversion().run(copy, acts);
        }
        if (outcome.hadCopy() || results.at(vm.definition()) == TestedAbility.UNTESTED) {
            results.keep(new HostResult(
                    Shares.of(vm.definition()).orElse(""),
                    build,
                    TestedAbility.FAILED,
                    parts.clock().instant(),
                    "VM " + vm.id() + " could not start from the folder of its failover"));
        }
        return outcome.isReverted();
    }

    /** Cleans up the test failover in the note, whichever process began it. */
    void endAny() {
        end(note.tag(), Optional.empty());
    }

    private void clear(String tag, boolean lingers) {
        synchronized (turn) {
            if (note.tag().equals(tag)) {
                work.ifPresent(ScratchWork::close);
                work = Optional.empty();
                ScratchClearing clearing = clearing(() -> false);
                Task<Boolean> removal = note.isLocal() ? new LocalScratchClearing(clearing)::run : clearing::run;
                if (worded(removal) || !lingers) {
                    note.end();
                }
            }
        }
    }

    /** Clears an abandoned test failover away, and notices a new build. Call every few seconds, on one thread. Blocks. */
    public void tend() {
        Instant now = parts.clock().instant();
        String tag = note.tag();
        try {
            if (!tag.isEmpty() && isAbandoned(now)) {
                clear(tag, now.isBefore(heardAt.plus(LINGERING)));
            }
            if (!results.isEmpty() && now.isAfter(buildReadAt.plus(BUILD_KEPT))) {
                results.buildIs(worded(() -> new Capacity(calls).windowsVersion()));
                buildReadAt = now;
            }
            lastTrouble = "";
        } catch (TestFailoverFailure e) {
            if (!lastTrouble.equals(e.getMessage())) {
                LOG.warn("test failovers: {}; it is tried again", e.getMessage());
            }
            lastTrouble = String.valueOf(e.getMessage());
        }
    }

    /** Ends the waits of an act that is under way, if nobody is left to hear of it. */
    private boolean isAbandoned(Instant now) {
        if (work.isPresent() && now.isAfter(heardAt.plus(SILENCE))) {
            isGivenUp = true;
        }
        synchronized (turn) {
            return work.isEmpty() || isGivenUp;
        }
    }

    /** Returns what counts now. */
    public List<HostResult> results() {
        return results.current();
    }

    /** Leaves a test failover to the next agent, except that the host gets its service back. */
    @Override
    public void close() {
        isGivenUp = true;
        try {
            new VmmsControl(calls, note, new Patience(parts, () -> false)).start();
        } catch (HypervisorException | TestFailoverFailure e) {
            LOG.error("the service vmms stays stopped until the next agent starts it: {}", e.getMessage());
        }
        work.ifPresent(ScratchWork::close);
        calls.close();
    }
}
