package io.drover.hyperv.setup;

import io.drover.model.Finding;
import io.drover.model.Finding.Effect;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds obstacles to moves from one host to another. */
final class PairVerification {
    private static final String TRY_WITH =
            "at the source: New-VM -Name drover-trial -MemoryStartupBytes 64MB -NoVHD -Path"
                    + " FOLDER, a folder that both hosts reach; verify again; Remove-VM -Name drover-trial";

    private final HostView source;
    private final MoveTarget target;
    private final List<Finding<String>> findings = new ArrayList<>();

    private PairVerification(HostView source, MoveTarget target) {
        this.source = source;
        this.target = target;
    }

    /**
     * Returns all findings for the pair.
     *
     * @param trials the trial moves; those of other pairs are ignored
     */
    static List<Finding<String>> of(HostView source, MoveTarget target, List<Movability> trials) {
        PairVerification pair = new PairVerification(source, target);
        pair.versions();
        pair.vmVersions();
        pair.processors();
        pair.switches();
        pair.domains();
        pair.sharedNetworks();
        trials.stream()
                .filter(each ->
                        each.source().equals(source.fullName()) && each.target().equals(target.fullName()))
                .forEach(pair::trial);
        return pair.findings;
    }

    private void ok(String check, String text) {
        add(check, Effect.NONE, text, "");
    }

    private void add(String check, Effect effect, String text, String remedy) {
        findings.add(
                Finding.of(check, effect, text, remedy).about(source.fullName()).withPeer(target.fullName()));
    }

    private void versions() {
        if (isOlder(target.version(), source.version())) {
            add(
                    "version",
                    Effect.WARNS,
                    "it has Windows " + target.version() + ", the source " + source.version()
                            + ": a VM of a newer version cannot go there",
                    "Get-VMHostSupportedVersion at the target; do not raise the versions of VMs before all hosts are"
                            + " alike");
        }
    }

    /** Whether one version is lower than another. Non-numeric parts count as 0. */
    static boolean isOlder(String version, String than) {
        int[] left = numbers(version);
        int[] right = numbers(than);
        return Arrays.compare(left, right) < 0;
    }

    private static int[] numbers(String version) {
        return Arrays.stream(version.split("\\.", -1))
                .mapToInt(each -> each.matches("\\d{1,9}") ? Integer.parseInt(each) : 0)
                .toArray();
    }

    private void vmVersions() {
        ConfigurationVersions.of(target.version()).ifPresent(known -> {
            String oldest = known.get(0);
            String newest = known.getLast();
            Set<String> tooNew = vmsWhose(version -> isOlder(newest, version));
            Set<String> tooOld = vmsWhose(version -> isOlder(version, oldest));
            if (!tooNew.isEmpty()) {
                add(
                        "VM versions",
                        Effect.DEFEATS,
                        "its Windows knows configuration versions up to " + newest
                                + ", and VMs of the source have newer ones: " + String.join(", ", tooNew),
                        "upgrade Windows at the target; a VM's version cannot be lowered, but you can create a"
                                + " new VM: New-VM -Version " + newest);
            }
            if (!tooOld.isEmpty()) {
                add(
                        "VM versions",
                        Effect.DEFEATS,
                        "its Windows knows configuration versions from " + oldest
                                + ", and VMs of the source have older ones: " + String.join(", ", tooOld),
                        "shut those VMs down, and raise their version with: Update-VMVersion");
            }
            if (tooNew.isEmpty() && tooOld.isEmpty()) {
                ok("VM versions", "it knows the configuration versions of all VMs of the source");
            }
        });
    }

    private Set<String> vmsWhose(Predicate<String> version) {
        return source.vmVersions().entrySet().stream()
                .filter(each -> !each.getValue().isEmpty() && version.test(each.getValue()))
                .map(each -> "'" + each.getKey() + "' (" + each.getValue() + ")")
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void processors() {
        if (!source.processorMaker().equals(target.processorMaker())) {
            add(
                    "processors",
                    Effect.DEFEATS,
                    "its processors are made by " + target.processorMaker() + ", those of the source by "
                            + source.processorMaker() + ": no VM can move while it runs",
                    "use hosts with processors from one manufacturer; otherwise VMs can move only while they"
                            + " are off");
        }
    }

    private void switches() {
        Set<String> missing = new HashSet<>(source.usedSwitches());
        missing.removeAll(target.switches());
        if (!missing.isEmpty()) {
            add(
                    "switches",
                    Effect.DEFEATS,
                    "VMs of the source are connected to " + quoted(missing) + ", and it has "
                            + (target.switches().isEmpty() ? "no switch" : quoted(target.switches())),
                    "New-VMSwitch with that name at the target, or hypervisor.switches in the file of its agent names"
                            + " another one (verify sees that with --config)");
        }
    }

    private static String quoted(Set<String> names) {
        return names.stream().sorted().map(each -> "'" + each + "'").collect(Collectors.joining(", "));
    }

    private void domains() {
        boolean isWorkgroup = source.domain().isEmpty() || target.domain().isEmpty();
        if (isWorkgroup && !source.domain().equals(target.domain())) {
            add("domain", Effect.DEFEATS, "only one of the two is in a domain", "join both hosts to one domain");
        } else if (!isWorkgroup && !source.domain().equals(target.domain())) {
            add(
                    "domain",
                    Effect.WARNS,
                    "it is in domain '" + target.domain() + "', the source in '" + source.domain() + "'",
                    "both domains have to trust each other; delegation across them is set at the target's account");
        }
    }

    private void sharedNetworks() {
        List<String> own = source.asTarget().subnets();
        if (Collections.disjoint(own, target.subnets())
                && !own.isEmpty()
                && !target.subnets().isEmpty()) {
            add(
                    "networks",
                    Effect.WARNS,
                    "the two hosts have no migration network in common, so migration traffic goes through a"
                            + " router",
                    "drover host setup --network SUBNET, the same for all hosts");
        }
    }

    private void trial(Movability trial) {
        Effect effect = switch (trial.outcome()) {
            case POSSIBLE -> Effect.NONE;
            case OWN_OBSTACLE -> Effect.WARNS;
            case IMPOSSIBLE -> Effect.DEFEATS;
            case NOT_TRIED -> Effect.UNCHECKED;
        };
        String text = switch (trial.outcome()) {
            case POSSIBLE -> "VM '" + trial.vm() + "' could move there: delegation, names, ports and storage are right";
            case OWN_OBSTACLE -> trial.text() + " (this affects only that VM; another one was tried)";
            case IMPOSSIBLE -> trial.text();
            case NOT_TRIED ->
                trial.text() + ": it was not tested whether the source may act for its caller there (delegation),"
                        + " whether it reaches the target by name and at TCP 6600, and the storage of VMs";
        };
        String remedy = trial.outcome() == Movability.Outcome.NOT_TRIED ? TRY_WITH : trial.remedy();
        findings.add(Finding.of("trial move", effect, text, remedy)
                .about(trial.source())
                .withPeer(trial.target()));
    }
}
