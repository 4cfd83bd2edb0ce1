package io.drover.engine.coordinator.requests;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.settings.AffinityRule;
import io.drover.model.vm.VmSpec;
import io.drover.model.windows.WindowsRole;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Turns the policies of a role of a Windows failover cluster into a VM's settings and rules. Pure. */
public record RolePolicies(WindowsRole role, Discovery found) {
    private static final int RULE_NAME_MAX = 63;

    /** Gives a VM the role's priority, failback and owners. One that may run on every node may run on later ones too. */
    public Adoption.Add appliedTo(Adoption.Add add, WindowsRole.Owners owners) {
        List<NodeId> possible = nodes(owners.possible());
        boolean runsAnywhere = possible.containsAll(found.computers().values())
                && found.silent().isEmpty();
        Request.AddVm asked = add.request();
        VmSpec spec = asked.spec()
                .withPriority(role.priority())
                .withFailback(role.failback())
                .withOwners(nodes(owners.preferred()), runsAnywhere ? List.of() : possible);
        Stream<String> leftOut = Stream.concat(owners.preferred().stream(), owners.possible().stream())
                .filter(computer -> node(computer).isEmpty())
                .map(computer -> "its owner " + computer + " is left out, because no agent answers for it");
        return new Adoption.Add(
                new Request.AddVm(asked.context(), spec, asked.node(), asked.desired(), asked.isConfirmedOff()),
                Stream.concat(add.notes().stream(), leftOut).toList());
    }

    /**
     * Returns the rule for one of the role's anti-affinity classes, if that has two members. It names all of them at once,
     * since a role that is removed no longer shows its classes.
     *
     * @param stored the cluster's rules
     */
    public Optional<AffinityRule> rule(String group, List<AffinityRule> stored) {
        String plain = "apart-" + group.replaceAll("[^A-Za-z0-9._-]+", "-");
        String name = plain.substring(0, Math.min(RULE_NAME_MAX, plain.length()));
        Set<VmId> members = new TreeSet<>();
        stored.stream().filter(known -> known.name().equals(name)).forEach(known -> members.addAll(known.vms()));
        found.copies().stream()
                .filter(Discovery.Copy::canBeAdded)
                .filter(copy -> copy.vm()
                        .role()
                        .filter(other -> other.antiAffinityClasses().contains(group))
                        .isPresent())
                .forEach(copy -> members.add(copy.id()));
        return members.size() < 2
                ? Optional.empty()
                : Optional.of(
                        new AffinityRule(name, AffinityRule.Kind.SEPARATE, List.copyOf(members), role.isEnforced()));
    }

    private List<NodeId> nodes(List<String> computers) {
        return computers.stream().flatMap(computer -> node(computer).stream()).toList();
    }

    private Optional<NodeId> node(String computer) {
        return Optional.ofNullable(found.computers().get(computer.toUpperCase(Locale.ROOT)));
    }
}
