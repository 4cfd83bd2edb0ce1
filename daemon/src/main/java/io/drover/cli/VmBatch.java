package io.drover.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.drover.cli.client.ClusterClient;
import io.drover.cli.output.StateLabels;
import io.drover.cli.output.Table;
import io.drover.cli.shell.CommandException;
import io.drover.cli.shell.ExitCode;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.AddVmResponse;
import io.drover.proto.v1.Care;
import io.drover.proto.v1.DiscoverVmsResponse;
import io.drover.proto.v1.DiscoveredVm;
import io.drover.proto.v1.Manager;
import io.drover.proto.v1.VmSpec;
import io.drover.proto.v1.VmState;
import io.drover.proto.v1.VmStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Adds several VMs, one request each, so that one refusal does not hold up the others. It can be repeated. */
final class VmBatch {
    private static final int PROGRESS_STEP = 50;

    private final WriteCommand command;
    private final ClusterClient client;
    private final AddVmRequest template;
    private final List<Outcome> leftOut = new ArrayList<>();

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
     * @param care in words; empty unless it was added
     */
    private record Outcome(String name, Result result, String node, String care, List<String> notes) {}

    /** The template has the options for all VMs, and no name. */
    VmBatch(WriteCommand command, ClusterClient client, AddVmRequest template) {
        VmSpec spec = template.getSpec();
        if (spec.getDisksCount() > 0
                || spec.getMachine().getMacAddressesCount() > 0
                || !spec.getHypervisorId().isEmpty()) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    "no VM was added",
                    "a disk, a MAC address or a hypervisor's identifier belongs to one VM",
                    "add that VM by itself");
        }
        this.command = command;
        this.client = client;
        this.template = template;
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

    /** Adds what the hosts have and the cluster has not, and names the rest with the reasons. */
    ExitCode addAll() {
        DiscoverVmsResponse found = VmDiscoverCommand.discover(command.program(), client, template.getNode());
        List<String> names = new ArrayList<>();
        // Of two VMs with one GUID, only the first is added. A restored copy is the one that is off.
        List<DiscoveredVm> vms = new ArrayList<>(found.getVmsList());
        vms.sort(Comparator.comparing(vm -> vm.getState() == VmState.VM_STATE_OFF));
        for (DiscoveredVm vm : vms) {
            if (!vm.getClustered()) {
                whyNot(vm)
                        .ifPresentOrElse(
                                why -> leftOut.add(
                                        new Outcome(vm.getName(), Result.LEFT_OUT, vm.getNode(), "", List.of(why))),
                                () -> names.add(vm.getName()));
            }
        }
        ExitCode code = add(names);
        return code == ExitCode.DONE && found.getSilentNodesCount() > 0 ? ExitCode.FAILED : code;
    }

    private Optional<String> whyNot(DiscoveredVm vm) {
        if (vm.getBestCare() == Care.CARE_UNSPECIFIED) {
            return Optional.of(vm.getObstacle());
        }
        boolean wantsRoles = template.getTakeOver() || template.getSpec().getCare() == Care.CARE_WATCHED;
        return vm.getManager() == Manager.MANAGER_WINDOWS_CLUSTER && !wantsRoles
                ? Optional.of(vm.getObstacle() + "; see --care watched and --take-over")
                : Optional.empty();
    }

    ExitCode add(List<String> given) {
        List<String> names = given.stream().distinct().toList();
        Drover program = command.program();
        if (command.isDryRun()) {
            ExitCode code = print(tryEach(names, true));
            program.note("nothing was changed; run it without --dry-run to apply the changes");
            return code;
        }
        if (program.asks() && !names.isEmpty()) {
            lines(tryEach(names, true)).forEach(program::note);
            if (!command.confirmed()) {
                return ExitCode.FAILED;
            }
        }
        return print(tryEach(names, false));
    }

    private List<Outcome> tryEach(List<String> names, boolean isDry) {
        List<Outcome> outcomes = new ArrayList<>();
        for (String name : names) {
            outcomes.add(tryOne(name, isDry));
            if (!isDry && outcomes.size() % PROGRESS_STEP == 0) {
                command.program().note(outcomes.size() + " of " + names.size() + " done");
            }
        }
        outcomes.addAll(leftOut);
        return outcomes;
    }

    private Outcome tryOne(String name, boolean isDry) {
        try {
            AddVmResponse answer = call(command, client, named(template, name), isDry);
            VmStatus vm = answer.getVm();
            return isDry
                    ? new Outcome(name, Result.PLANNED, "", "", answer.getNotesList())
                    : new Outcome(name, Result.ADDED, vm.getNode(), StateLabels.care(vm), answer.getNotesList());
        } catch (CommandException e) {
            if (e.code() != ExitCode.REFUSED && e.code() != ExitCode.USAGE) {
                throw e;
            }
            return new Outcome(name, Result.REFUSED, "", "", List.of(e.why()));
        }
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
                .column("CARE")
                .column("NOTE");
        outcomes.forEach(each ->
                table.row(each.name(), each.result().word, each.node(), each.care(), String.join("; ", each.notes())));
        return table.isEmpty()
                ? List.of("the hosts have no VM that is not in the cluster")
                : table.lines(command.program().colours());
    }

    private static ArrayNode tree(List<Outcome> outcomes) {
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        for (Outcome each : outcomes) {
            ArrayNode notes = list.addObject()
                    .put("name", each.name())
                    .put("result", each.result().word)
                    .put("node", each.node())
                    .put("care", each.care())
                    .putArray("notes");
            each.notes().forEach(notes::add);
        }
        return list;
    }
}
