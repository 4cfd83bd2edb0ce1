package io.drover.hyperv.rehearsal;

import io.drover.hyperv.rehearsal.RehearsalHost.Readiness;
import java.time.Duration;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * A rehearsal that both hosts are ready for.
 *
 * @param timeToPause the time that a lease leaves to pause so many VMs
 * @param watch how long disks are watched after the first host's service has been restarted; empty to leave that alone
 */
public record TrialPlan(
        RehearsalHost first,
        RehearsalHost second,
        Readiness ofFirst,
        Readiness ofSecond,
        IntFunction<Duration> timeToPause,
        Optional<Duration> watch) {

    /**
     * Asks the hosts, and changes nothing.
     *
     * @param folder empty to have the first host choose one
     * @throws RehearsalFailure if one cannot take part
     */
    public static TrialPlan of(
            RehearsalHost first,
            RehearsalHost second,
            String folder,
            IntFunction<Duration> timeToPause,
            Optional<Duration> watch) {
        Readiness ofFirst = examine(first, folder, watch.isPresent());
        return new TrialPlan(first, second, ofFirst, examine(second, ofFirst.folder(), false), timeToPause, watch);
    }

    private static Readiness examine(RehearsalHost host, String folder, boolean restartsService) {
        try {
            return host.examine(folder, restartsService);
        } catch (RehearsalFailure e) {
            throw new RehearsalFailure(e.blame(), host.name() + ": " + e.getMessage());
        }
    }

    public String folder() {
        return ofFirst.folder();
    }

    /** Returns a guardian whose keys both hosts have; empty if there is none. */
    String guardian() {
        return ofFirst.guardians().stream()
                .filter(ofSecond.guardians()::contains)
                .findFirst()
                .orElse("");
    }
}
