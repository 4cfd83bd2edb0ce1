package io.drover.hyperv.testfailover;

import io.drover.hyperv.failover.TestedAbility;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.ProbeStatus;
import io.drover.model.vm.Shares;
import io.drover.model.vm.VmSpec;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The latest result of this host for each share. It counts while the host has the same build. Thread-safe. */
public final class HostResults {
    private static final Logger LOG = LoggerFactory.getLogger(HostResults.class);
    private static final int FIELDS = 4;

    private final StoredProperties stored;
    private final PlannedFailoverResult plannedFailover;
    private final RemovalResults removals;
    private final Map<String, HostResult> byShare = new TreeMap<>();

    /** Empty until the host has answered. */
    private String build = "";

    public HostResults(Path dataFolder) {
        plannedFailover = new PlannedFailoverResult(dataFolder);
        removals = new RemovalResults(dataFolder);
        stored = new StoredProperties(dataFolder.resolve("rehearsed"));
        Properties found = stored.read();
        for (String share : found.stringPropertyNames()) {
            List<String> fields = List.of(found.getProperty(share, "").split("\n", FIELDS));
            try {
                TestedAbility outcome = outcome(fields.get(0));
                byShare.put(
                        share,
                        new HostResult(share, fields.get(1), outcome, Instant.parse(fields.get(2)), fields.get(3)));
            } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeParseException e) {
                LOG.warn("the result of the test failover with {} cannot be read: {}", share, e.toString());
            }
        }
    }

    /** Returns what is known of this host with a VM's share. Makes no call. */
    public synchronized TestedAbility of(VmSpec vm) {
        String share = Shares.of(vm.definition()).orElse("");
        boolean isProved =
                !hasFault(share) && removals.sparesCheckpoints(share, build).orElse(false);
        return isProved ? TestedAbility.PASSED_WITH_CHECKPOINTS : at(vm.definition());
    }

    /** Returns whether a {@link RemovalRehearsal} could tell anything new about a share. */
    synchronized boolean lacksRemovalResult(String share) {
        return !hasFault(share) && removals.sparesCheckpoints(share, build).isEmpty();
    }

    /** What a test failover of two hosts has found wrong outweighs the narrower test of one. */
    private boolean hasFault(String share) {
        return current().stream()
                .anyMatch(result -> result.share().equals(share)
                        && (result.outcome() == TestedAbility.FAILED
                                || !result.detail().isEmpty()));
    }

    synchronized void keepRemovalResult(String share, String testedBuild, boolean sparesCheckpoints) {
        removals.keep(share, testedBuild, sparesCheckpoints);
    }

    public PlannedFailoverResult plannedFailover() {
        return plannedFailover;
    }

    TestedAbility at(String path) {
        String share = Shares.of(path).orElse("");
        return current().stream()
                .filter(result -> result.share().equals(share))
                .map(HostResult::outcome)
                .findFirst()
                .orElse(TestedAbility.UNTESTED);
    }

    /** Returns the results that count. While the build is unknown, those are the failures. */
    public synchronized List<HostResult> current() {
        return byShare.values().stream()
                .filter(result -> build.isEmpty()
                        ? result.outcome() == TestedAbility.FAILED
                        : result.build().equals(build))
                .toList();
    }

    /** Returns a warning for the node's status while a failure counts. */
    public Optional<ProbeStatus> warning() {
        return current().stream()
                .filter(result -> result.outcome() == TestedAbility.FAILED)
                .findFirst()
                .map(result -> new ProbeStatus(
                        "rehearsal",
                        HealthLevel.WARNING,
                        "the test failover has failed with " + result.share()
                                + ", so this host imports VMs in place, and their old"
                                + " hosts cannot take them back; drover validate says what went wrong",
                        result.at()));
    }

    synchronized boolean isEmpty() {
        return byShare.isEmpty() && removals.isEmpty();
    }

    synchronized void buildIs(String now) {
        build = now;
    }

    synchronized void keep(HostResult result) {
        Map<String, HostResult> next = new TreeMap<>(byShare);
        next.put(result.share(), result);
        Properties all = new Properties();
        next.forEach((share, each) -> all.setProperty(
                share,
                String.join(
                        "\n", stored(each.outcome()), each.build(), each.at().toString(), each.detail())));
        stored.write(all);
        byShare.put(result.share(), result);
    }

    private static String stored(TestedAbility outcome) {
        return switch (outcome) {
            case UNTESTED -> "NEVER";
            case FAILED -> "FAILED";
            case PASSED -> "TAKEOVERS";
            case PASSED_WITH_CHECKPOINTS -> "CHECKPOINTS";
        };
    }

    private static TestedAbility outcome(String word) {
        return Stream.of(TestedAbility.values())
                .filter(outcome -> stored(outcome).equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown outcome: " + word));
    }
}
