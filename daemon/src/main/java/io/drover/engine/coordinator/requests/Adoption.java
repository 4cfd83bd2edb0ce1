package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.requests.Discovery.Copy;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.ActionOption;
import io.drover.model.remedy.Remedy;
import io.drover.model.report.HostedVm;
import io.drover.model.text.ByteCount;
import io.drover.model.text.NameMatch;
import io.drover.model.text.NearMiss;
import io.drover.model.text.Printable;
import io.drover.model.text.Summaries;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.VmSpec;
import io.drover.model.windows.WindowsRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides which copy of a VM a request to add it means, and completes the request with what that copy's host says.
 * {@link VmAdditions} then decides on the complete request. Pure.
 */
public final class Adoption {
    private Adoption() {}

    /** What becomes of a request. */
    public sealed interface Outcome {}

    /**
     * The complete request is to be submitted.
     *
     * @param notes tell its author what differs from what was asked
     */
    public record Add(Request.AddVm request, List<String> notes) implements Outcome {
        public Add {
            notes = List.copyOf(notes);
        }
    }

    /** The VM is to be added with the {@link RolePolicies} of its role, which the node then removes. */
    public record AdoptRole(Add add, NodeId node, WindowsRole role) implements Outcome {}

    /** Nothing is to be changed. */
    public record Refused(RequestError error) implements Outcome {}

    /** Takes a request as it is, for a VM that no host has described. */
    public static Outcome asAsked(AskedVm asked) {
        return checked(asked, asked.name(), asked.settings(), asked.node(), DesiredState.RUNNING, List.of());
    }

    /** Decides by what the hosts have. Of several VMs, the request means one that is not clustered, and that is in memory. */
    public static Outcome of(AskedVm asked, Discovery found) {
        List<Copy> named = named(asked, found);
        List<Copy> fit = named.stream()
                .filter(copy -> copy.canBeAdded() && !isReplaced(copy, named))
                .toList();
        if (fit.isEmpty()) {
            return named.isEmpty() || asked.isImportable()
                    ? unseen(asked, found)
                    : refused(
                            asked.name(),
                            ErrorKind.REFUSED,
                            "on " + named.get(0).node() + ", " + named.get(0).obstacle(),
                            Remedy.of(ActionKind.DISCOVER_VMS));
        }
        String node = asked.node().map(NodeId::value).orElse("");
        Predicate<Copy> isOnNode = copy -> copy.node().value().equalsIgnoreCase(node);
        List<Copy> unclustered = narrowed(fit, copy -> !copy.isClustered() && (node.isEmpty() || isOnNode.test(copy)));
        boolean hasClustered = fit.stream().anyMatch(Copy::isClustered);
        List<Copy> meant = narrowed(
                narrowed(hasClustered ? unclustered : fit, copy -> copy.vm().state() != GuestState.OFF), isOnNode);
        // QEMU hosts keep what they ran last, which may be outdated. That matters only if nobody describes the VM.
        Function<Copy, Object> files = copy -> copy.found().definedAs().isPresent() && !asked.hasMemory()
                ? copy.vm().disks()
                : copy.vm().definition();
        if (meant.stream().map(files).distinct().count() > 1) {
            String copies = meant.stream()
                    .map(copy -> (copy.vm().hypervisorId().isEmpty()
                                    ? "one"
                                    : copy.vm().hypervisorId()) + " on " + copy.node())
                    .collect(Collectors.joining(", "));
            return refused(
                    asked.name(),
                    ErrorKind.REFUSED,
                    "several VMs have this name: " + copies,
                    Remedy.of("choose one with", Action.repeat(ActionOption.NODE))
                            .or(Remedy.of(Action.repeat(ActionOption.HYPERVISOR_ID))));
        }
        Copy copy = meant.get(0);
        Outcome outcome = completed(asked, copy);
        return copy.found().isRole() && outcome instanceof Add add ? ofRole(asked, copy, add) : outcome;
    }

    /** Returns whether a name has lost letters, as in an export of Windows PowerShell, so that its GUID has to decide. */
    private static boolean isGarbled(String typed, Copy copy, String identifier) {
        return (typed.contains("?") || typed.contains("\uFFFD")) && isIdentifierOf(copy, identifier);
    }

    private static List<Copy> named(AskedVm asked, Discovery found) {
        String typed = Printable.line(asked.name());
        String name = NameMatch.of(typed, found.names()).orElse(typed);
        String identifier = asked.settings().hypervisorId();
        return found.copies().stream()
                .filter(copy -> copy.vm().hypervisorId().isEmpty()
                        ? copy.vm().name().equals(asked.name())
                        : copy.names().anyMatch(name::equals)
                                || isIdentifierOf(copy, typed)
                                || isGarbled(typed, copy, identifier))
                .filter(copy -> identifier.isEmpty() || copy.vm().hypervisorId().equalsIgnoreCase(identifier))
                .toList();
    }

    /** A VM that was removed soon after a failover may still be registered on its old host, even with old memory. */
    private static boolean isReplaced(Copy copy, List<Copy> all) {
        return !copy.vm().state().isInMemory()
                && all.stream()
                        .filter(Copy::canBeAdded)
                        .anyMatch(other -> DefinitionPath.isEarlier(
                                copy.vm().definition(), other.vm().definition()));
    }

    /** Windows prints a GUID with or without braces. */
    private static boolean isIdentifierOf(Copy copy, String typed) {
        String identifier = copy.vm().hypervisorId();
        return typed.equalsIgnoreCase(identifier) || typed.equalsIgnoreCase("{" + identifier + "}");
    }

    /** A VM that was in the cluster keeps its name there if it is asked for by that, whatever its host calls it now. */
    private static String nameInCluster(AskedVm asked, Copy copy) {
        boolean isAskedByFormerName = !copy.isClustered()
                && asked.name().equals(copy.vm().name())
                && !asked.name().equals(VmId.of(copy.vm().shownName()).value());
        return isAskedByFormerName ? asked.name() : copy.id().value();
    }

    private static List<Copy> narrowed(List<Copy> all, Predicate<Copy> better) {
        return all.stream().anyMatch(better) ? all.stream().filter(better).toList() : all;
    }

    private static Outcome unseen(AskedVm asked, Discovery found) {
        Set<NodeId> silent = found.silent().keySet();
        boolean mayExist = found.computers().isEmpty() || !silent.isEmpty() || asked.isImportable();
        if (asked.hasMemory() && mayExist) {
            return asAsked(asked);
        }
        if (found.computers().isEmpty() && silent.isEmpty()) {
            return memoryIsMissing(asked);
        }
        return refused(
                asked.name(),
                found.computers().isEmpty() || silent.isEmpty() ? ErrorKind.USAGE : ErrorKind.REFUSED,
                "no host has a VM of that name" + NearMiss.hint(asked.name(), found.names())
                        + (silent.isEmpty() ? "" : "; no answer from " + Summaries.names(silent)),
                Remedy.of(ActionKind.DISCOVER_VMS),
                Remedy.of(
                        "to register it from its files, add",
                        Action.repeat(ActionOption.HYPERVISOR_ID).with(ActionOption.MEMORY)));
    }

    private static Outcome completed(AskedVm asked, Copy copy) {
        VmSpec spec = copy.found().completing(asked.settings());
        if (spec.memory() == 0) {
            return memoryIsMissing(asked);
        }
        List<String> notes = new ArrayList<>();
        if (asked.hasMemory() && asked.settings().memory() != spec.memory()) {
            notes.add("its memory is " + ByteCount.text(spec.memory()) + ", as reported by its host");
        }
        if (copy.bestProtectionLevel().equals(Optional.of(ProtectionLevel.MOVED)) && !asked.hasCare()) {
            spec = spec.withProtectionLevel(ProtectionLevel.MOVED).withProtectionLevelProvisional(true);
            notes.add("it cannot fail over: " + copy.obstacle());
        }
        String name = nameInCluster(asked, copy);
        if (!name.equals(copy.vm().shownName())) {
            notes.add("its name in the cluster is '" + name + "'; its host keeps the name that it has");
        }
        boolean isOff = copy.vm().state() == GuestState.OFF;
        // Its node may not have reported it yet, and no other must try to start it meanwhile.
        Optional<NodeId> node = isOff ? asked.node() : Optional.of(copy.node());
        // Whoever describes the VM expects it to start.
        DesiredState byDefault = isOff && !asked.hasMemory() ? DesiredState.OFF : DesiredState.RUNNING;
        return checked(asked, name, spec, node, byDefault, notes);
    }

    /** Name and ranges can be checked only now. A record that broke them could not be read again. */
    private static Outcome checked(
            AskedVm asked,
            String name,
            VmSpec spec,
            Optional<NodeId> node,
            DesiredState byDefault,
            List<String> notes) {
        try {
            VmSpec valid = VmSpec.SETTINGS.with(spec.withId(new VmId(name)), VmSpec.SETTINGS.values(spec));
            return new Add(
                    new Request.AddVm(
                            asked.context(), valid, node, asked.desired().orElse(byDefault), asked.isConfirmedOff()),
                    notes);
        } catch (IllegalArgumentException e) {
            return new Refused(
                    RequestError.of(ErrorKind.USAGE, "the request is not accepted", String.valueOf(e.getMessage())));
        }
    }

    private static Outcome ofRole(AskedVm asked, Copy copy, Add add) {
        HostedVm vm = copy.vm();
        if (!asked.takesOver()) {
            return asked.settings().protectionLevel() == ProtectionLevel.WATCHED
                    ? add
                    : refused(
                            asked.name(),
                            ErrorKind.REFUSED,
                            copy.obstacle() + ", and a VM can have only one manager",
                            Remedy.of("Drover monitors roles without this command"),
                            Remedy.of("to adopt the role while the VM runs, add", Action.repeat(ActionOption.ADOPT)));
        }

        if (vm.role().isEmpty()) {
            return refused(
                    vm.name(),
                    ErrorKind.REFUSED,
                    "its Windows cluster does not say which role it is",
                    Remedy.of(
                            "note its policies, see that its group holds nothing else, and remove it with: Get-ClusterGroup -VMId "
                                    + vm.hypervisorId() + " | Remove-ClusterGroup -RemoveResources"));
        }
        return new AdoptRole(add, copy.node(), vm.role().get());
    }

    private static Refused memoryIsMissing(AskedVm asked) {
        return refused(
                asked.name(),
                ErrorKind.USAGE,
                "memory of the VM is missing, and no host knows it",
                Remedy.of("give a size, such as 4GiB, with", Action.repeat(ActionOption.MEMORY)));
    }

    private static Refused refused(String vm, ErrorKind kind, String why, Remedy best, Remedy... others) {
        return new Refused(RequestError.of(kind, "VM '" + vm + "' is not added", why, best, others));
    }
}
