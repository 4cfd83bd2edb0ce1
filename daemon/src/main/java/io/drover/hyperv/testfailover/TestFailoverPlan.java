package io.drover.hyperv.testfailover;

import io.drover.hyperv.files.ShareFiles;
import io.drover.hyperv.testfailover.TestFailoverHost.Readiness;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.Shares;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * A test failover that both hosts are ready for.
 *
 * @param timeToPause the time that a lease leaves to pause so many VMs
 * @param watch how long disks are watched after the first host's service has been restarted; empty to leave that alone
 */
public record TestFailoverPlan(
        TestFailoverHost first,
        TestFailoverHost second,
        Readiness ofFirst,
        Readiness ofSecond,
        IntFunction<Duration> timeToPause,
        Optional<Duration> watch) {

    /**
     * Asks the hosts, and changes nothing.
     *
     * @param folder empty to have the first host choose one
     * @throws TestFailoverFailure if one cannot take part
     */
    public static TestFailoverPlan of(
            TestFailoverHost first,
            TestFailoverHost second,
            String folder,
            IntFunction<Duration> timeToPause,
            Optional<Duration> watch) {
        Readiness ofFirst = examine(first, folder, watch.isPresent());
        return new TestFailoverPlan(
                first, second, ofFirst, examine(second, ofFirst.folder(), false), timeToPause, watch);
    }

    private static Readiness examine(TestFailoverHost host, String folder, boolean restartsService) {
        try {
            return host.examine(folder, restartsService);
        } catch (TestFailoverFailure e) {
            throw new TestFailoverFailure(e.blame(), host.name() + ": " + e.getMessage());
        }
    }

    /** Returns the folder on a VM's share in which test VMs can lie beside it; empty if it has no share. */
    public static Optional<String> folderBeside(VmSpec vm) {
        return DefinitionPath.of(vm.definition())
                .map(DefinitionPath::root)
                .filter(Shares::isShared)
                .map(root -> Shares.isShared(ShareFiles.folderOf(root)) ? ShareFiles.folderOf(root) : root);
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
