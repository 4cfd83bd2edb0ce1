package io.drover.cli.vm;

import io.drover.cli.command.RootCommand;
import io.drover.cli.command.WriteCommand;
import io.drover.cli.output.StateLabels;
import io.drover.cli.output.Table;
import io.drover.client.AddedVms;
import io.drover.client.ClusterClient;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.AddVmResponse;
import io.drover.proto.v1.Care;
import io.drover.proto.v1.DiscoverVmsResponse;
import io.drover.proto.v1.DiscoveredVm;
import io.drover.proto.v1.Disk;
import io.drover.proto.v1.Manager;
import io.drover.proto.v1.VmResult;
import io.drover.proto.v1.VmSpec;
import io.drover.proto.v1.VmState;
import io.drover.proto.v1.VmStatus;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Adds several VMs. One refusal does not hold up the others, so it can be repeated. */
final class VmBatch {

    private final WriteCommand command;
    private final ClusterClient client;

    private final List<Outcome> leftOut = new ArrayList<>();

    /** Where VMs were found running. The cluster names that host only a moment after it has added the VM. */
    private final Map<AddVmRequest, String> runningOn = new HashMap<>();

    private enum Result {
        ADDED("Added"),
        PLANNED("Planned"),
        LEFT_OUT("LeftOut"),
        REFUSED("Refused");

        private final String word;

        Result(String word) {
            this.word = word;
        }
    }

    /**
     * What became of one VM.
     *
     * @param protectionLevel in words; empty unless it was added
     */
    private record Outcome(String name, Result result, String node, String protectionLevel, List<String> notes) {}

    VmBatch(WriteCommand command, ClusterClient client) {
        this.command = command;
        this.client = client;
    }

    /** Refuses requests that give two VMs what only one can have. */
    private static void requireDistinct(List<AddVmRequest> requests) {
        Set<String> seen = new HashSet<>();
        for (AddVmRequest request : requests) {
            VmSpec spec = request.getSpec();
            if (!seen.add("name " + spec.getName().toLowerCase(Locale.ROOT))) {
                throw CommandException.of(
                        ExitCode.USAGE,
                        "no VM was added",
                        "'" + spec.getName() + "' is named twice",
                        "name each VM once");
            }
            ownParts(spec).filter(part -> !seen.add(part)).findFirst().ifPresent(part -> {
                throw CommandException.of(
                        ExitCode.USAGE,
                        "no VM was added",
                        "VMs cannot share a disk, a MAC address or a hypervisor ID, but several VMs specify " + part,
                        "add that VM separately");
            });
        }
    }

    private static Stream<String> ownParts(VmSpec spec) {
        return Stream.of(
                        spec.getDisksList().stream().map(Disk::getPath),
                        spec.getMachine().getMacAddressesList().stream(),
                        Stream.of(spec.getHypervisorId()))
                .flatMap(parts -> parts)
                .filter(part -> !part.isEmpty())
                .distinct();
    }

    static AddVmRequest named(AddVmRequest template, String name) {
        return template.toBuilder()
                .setSpec(template.getSpec().toBuilder().setName(name))
                .build();
    }

    static AddVmResponse call(WriteCommand command, ClusterClient client, AddVmRequest request, boolean isDry) {
        return command.write(
                client,
                (stub, context) ->
                        stub.addVm(request.toBuilder().setContext(context).build()),
                isDry,
                WriteCommand.WITH_HOSTS);
    }

    /**
     * Adds what the hosts have and the cluster has not, and names the rest with the reasons.
     *
     * @param template the options for all VMs
     * @param choice says which of the names that the hosts have are meant
     */
    ExitCode addDiscovered(AddVmRequest template, Function<Set<String>, Predicate<String>> choice) {
        // What one VM owns is wrong here, however many are found.
        requireDistinct(List.of(named(template, "one"), named(template, "another")));
        DiscoverVmsResponse found = VmDiscoverCommand.discover(command.program(), client, template.getNode());
        Predicate<String> isMeant = choice.apply(
                found.getVmsList().stream().map(DiscoveredVm::getName).collect(Collectors.toSet()));
        Set<AddVmRequest> requests = new LinkedHashSet<>();
        // Of two VMs with one GUID, only the first is added. A restored copy is the one that is off.
        List<DiscoveredVm> vms = new ArrayList<>(found.getVmsList());
        vms.sort(Comparator.comparing(vm -> vm.getState() == VmState.VM_STATE_OFF));
        for (DiscoveredVm vm : vms) {
            if (!vm.getClustered() && isMeant.test(vm.getName())) {
                if (vm.getState() == VmState.VM_STATE_RUNNING) {
                    runningOn.put(identified(template, vm), vm.getNode());
                }
                whyNot(vm, template)
                        .ifPresentOrElse(
                                why -> leftOut.add(
                                        new Outcome(vm.getName(), Result.LEFT_OUT, vm.getNode(), "", List.of(why))),
                                () -> requests.add(identified(template, vm)));
            }
        }
        ExitCode code = carryOut(List.copyOf(requests));
        return code == ExitCode.DONE && found.getSilentNodesCount() > 0 ? ExitCode.FAILED : code;
    }

    /** Two VMs may have one name. */
    private static AddVmRequest identified(AddVmRequest template, DiscoveredVm vm) {
        AddVmRequest.Builder request = named(template, vm.getName()).toBuilder();
        request.getSpecBuilder().setHypervisorId(vm.getHypervisorId());
        return request.build();
    }

    private static Optional<String> whyNot(DiscoveredVm vm, AddVmRequest template) {
        if (vm.getBestCare() == Care.CARE_UNSPECIFIED) {
            return Optional.of(vm.getObstacle());
        }
        boolean wantsRoles = template.getTakeOver() || template.getSpec().getCare() == Care.CARE_WATCHED;
        return vm.getManager() == Manager.MANAGER_WINDOWS_CLUSTER && !wantsRoles
                ? Optional.of(
                        vm.getObstacle() + ", which fails it over; Drover monitors it anyway; to adopt it: --adopt")
                : Optional.empty();
    }

    ExitCode add(List<AddVmRequest> requests) {
        requireDistinct(requests);
        return carryOut(requests);
    }

    private ExitCode carryOut(List<AddVmRequest> requests) {
        RootCommand program = command.program();
        if (command.isDryRun()) {
            ExitCode code = print(tryEach(requests, true));
            program.note("nothing was changed; run it without --dry-run to apply the changes");
            return code;
        }
        if (program.asks() && !requests.isEmpty()) {
            lines(tryEach(requests, true)).forEach(program::note);
            if (!command.confirmed()) {
                return ExitCode.FAILED;
            }
        }
        return print(tryEach(requests, false));
    }

    private List<Outcome> tryEach(List<AddVmRequest> requests, boolean isDry) {
        List<VmResult> results = AddedVms.add(
                client,
                requests,
                () -> command.context(isDry),
                done -> command.program().note(done + " of " + requests.size() + " done"));
        List<Outcome> outcomes = new ArrayList<>();
        for (int i = 0; i < requests.size(); i++) {
            outcomes.add(outcome(requests.get(i), results.get(i), isDry));
        }
        outcomes.addAll(leftOut);
        return outcomes;
    }

    private Outcome outcome(AddVmRequest request, VmResult result, boolean isDry) {
        String name = request.getSpec().getName();
        AddVmResponse answer = result.getAdded();
        VmStatus vm = answer.getVm();
        if (result.hasRefusal()) {
            return new Outcome(
                    name,
                    Result.REFUSED,
                    "",
                    "",
                    List.of(CommandException.of(result.getRefusal()).why()));
        } else if (isDry) {
            return new Outcome(name, Result.PLANNED, "", "", answer.getNotesList());
        }
        return new Outcome(
                vm.getName().isEmpty() ? name : vm.getName(),
                Result.ADDED,
                vm.getNode().isEmpty() ? runningOn.getOrDefault(request, "") : vm.getNode(),
                answer.hasVm() ? StateLabels.protectionLevel(vm) : "",
                answer.getNotesList());
    }

    private ExitCode print(List<Outcome> outcomes) {
        command.program().printer().print(() -> tree(outcomes), () -> lines(outcomes));
        return outcomes.stream().anyMatch(each -> each.result() == Result.REFUSED) ? ExitCode.REFUSED : ExitCode.DONE;
    }

    private List<String> lines(List<Outcome> outcomes) {
        Table table = new Table()
                .column("VM")
                .column("RESULT")
                .column("NODE")
                .column("PROTECTION")
                .column("NOTE");
        outcomes.forEach(each -> table.row(
                each.name(),
                each.result().word,
                each.node(),
                StateLabels.protection(each.protectionLevel()),
                String.join("; ", each.notes())));
        return table.isEmpty()
                ? List.of("no matching unclustered VM was found on the hosts")
                : table.lines(command.program().colours());
    }

    private static ArrayNode tree(List<Outcome> outcomes) {
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        for (Outcome each : outcomes) {
            ArrayNode notes = list.addObject()
                    .put("name", each.name())
                    .put("result", each.result().word)
                    .put("node", each.node())
                    .put("care", each.protectionLevel())
                    .putArray("notes");
            each.notes().forEach(notes::add);
        }
        return list;
    }
}
