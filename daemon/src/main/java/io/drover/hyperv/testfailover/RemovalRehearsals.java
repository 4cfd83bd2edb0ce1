package io.drover.hyperv.testfailover;

import io.drover.hyperv.failover.ServiceRestart;
import io.drover.hypervisor.RemovalUrgency;
import io.drover.model.BackOff;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.vm.Shares;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Runs a {@link RemovalRehearsal} when checkpoints keep a stale registration on this host. That restarts vmms, so it waits
 * until {@link ServiceRestart} allows one.
 */
public final class RemovalRehearsals {
    /** An agent repeats its request far more often than this, for as long as the registration stays. */
    private static final Duration REQUEST_HOLDS = Duration.ofMinutes(1);

    private static final BackOff REST = new BackOff(Duration.ofSeconds(30), Duration.ofHours(1));

    private record Request(String folder, RemovalUrgency urgency, Instant at) {
        String share() {
            return Shares.of(folder).orElse("");
        }
    }

    private final HostResults results;
    private final InstantSource clock;
    private final Map<VmId, Request> requests = new ConcurrentHashMap<>();
    private Instant nextAt = Instant.MIN;
    private int triesInVain;

    public RemovalRehearsals(HostResults results, InstantSource clock) {
        this.results = results;
        this.clock = clock;
    }

    /** Notes that a VM's stale registration waits for a trial. Thread-safe; does not block. */
    public void request(VmSpec vm, RemovalUrgency urgency) {
        TestFailoverPlan.folderBeside(vm)
                .ifPresent(folder -> requests.put(vm.id(), new Request(folder, urgency, clock.instant())));
    }

    /** Runs the trial that is needed most, if there is one. Blocks; call on the thread that tends the host. */
    public void runIfDue(HostTestFailovers host, Consumer<Reason> log) {
        BiConsumer<Severity, String> tell = (severity, text) -> log.accept(Reason.of(
                severity,
                EventKind.NODE,
                host.name(),
                "its test of removing a stale registration with checkpoints " + text));
        Optional<Request> wanted = mostUrgent().filter(_ -> !clock.instant().isBefore(nextAt));
        if (wanted.isEmpty() || !mayRestart(host, wanted.get())) {
            return;
        }
        try {
            String build = host.examine(wanted.get().folder(), false).build();
            // Only now is it certain that the stored results are held against the present build.
            if (results.lacksRemovalResult(wanted.get().share())) {
                run(host, wanted.get(), build, tell);
            }
        } catch (TestFailoverFailure e) {
            nextAt = clock.instant().plus(REST.after(++triesInVain));
            tell.accept(Severity.WARNING, "is tried again later: " + e.getMessage());
        }
    }

    private void run(HostTestFailovers host, Request wanted, String build, BiConsumer<Severity, String> tell) {
        String tag = TestFailoverSteps.newTag();
        try {
            host.begin(tag, wanted.folder());
            tell.accept(Severity.INFO, "begins, and restarts vmms");
            if (new RemovalRehearsal(
                            host, new Patience(clock, host.timer(), () -> false), () -> mayRestart(host, wanted))
                    .run(tag)) {
                results.keepRemovalResult(wanted.share(), build, true);
                triesInVain = 0;
                tell.accept(Severity.INFO, "has passed");
            } else {
                nextAt = clock.instant().plus(REST.first());
                tell.accept(Severity.INFO, "is put off, because other VMs need vmms");
            }
        } catch (TestFailoverFailure e) {
            if (e.blame() != TestFailoverFailure.Blame.HOST) {
                throw e;
            }
            results.keepRemovalResult(wanted.share(), build, false);
            tell.accept(
                    Severity.ERROR,
                    "has failed: " + e.getMessage()
                            + "; such a registration stays until you delete its VM's checkpoints");
        } finally {
            host.end(tag, Optional.empty());
        }
    }

    private Optional<Request> mostUrgent() {
        Instant oldest = clock.instant().minus(REQUEST_HOLDS);
        requests.values().removeIf(request -> request.at().isBefore(oldest));
        return requests.values().stream()
                .filter(request -> results.lacksRemovalResult(request.share()))
                .max(Comparator.comparing(Request::urgency));
    }

    /** The first request still counts, because an agent repeats none while vmms is stopped. */
    private boolean mayRestart(HostTestFailovers host, Request first) {
        RemovalUrgency urgency = mostUrgent()
                .map(Request::urgency)
                .filter(RemovalUrgency.VM_DOWN::equals)
                .orElse(first.urgency());
        try {
            return ServiceRestart.isAllowed(urgency, host.otherVms());
        } catch (TestFailoverFailure e) {
            // A host that does not list its VMs may have any.
            return false;
        }
    }
}
