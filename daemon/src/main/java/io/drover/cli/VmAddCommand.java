package io.drover.cli;

import io.drover.api.json.ProtoJson;
import io.drover.cli.client.ClusterClient;
import io.drover.cli.output.Quantities;
import io.drover.cli.output.StateLabels;
import io.drover.cli.output.VmDetails;
import io.drover.cli.shell.CommandException;
import io.drover.cli.shell.ExitCode;
import io.drover.cli.shell.Surroundings;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.AddVmResponse;
import io.drover.proto.v1.VmSpec;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code drover vm add}. */
@Command(
        name = "add",
        description = {
            "Makes VMs clustered. A guest that runs is neither paused nor restarted.",
            "What is not given as an option is taken from the file, whose keys are the names of the options and of the"
                    + " settings, and the rest from the VM's host.",
            "Exit code with several VMs: 3 if one was refused. What --all leaves out is no refusal."
        })
final class VmAddCommand extends WriteCommand {
    @Parameters(paramLabel = "VM", arity = "0..*", description = "Names of the VMs. Default: the file's key 'name'.")
    private List<String> names = List.of();

    @Option(
            names = "--all",
            description = "Add every VM that the hosts have, except replicas, copies and roles of a Windows cluster.")
    private boolean all;

    @Mixin
    private VmOptions options = new VmOptions();

    @Override
    ExitCode run(ClusterClient client) {
        AddVmRequest request = options.request(client, program()::warn);
        List<String> meant = names.isEmpty() ? options.namesInFile() : names;
        if (all != meant.isEmpty()) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    all ? "--all takes no names" : "no VM is named",
                    "",
                    "give either names or --all; see what the hosts have: drover vm discover");
        }
        if (meant.size() == 1) {
            return addOne(client, VmBatch.named(request, meant.get(0)));
        }
        VmBatch batch = new VmBatch(this, client, request);
        return all ? batch.addAll() : batch.add(meant);
    }

    private ExitCode addOne(ClusterClient client, AddVmRequest request) {
        String title = title(request);
        if (isDryRun()) {
            return dryRun(title, call(client, request, true));
        }
        if (program().asks()) {
            call(client, request, true);
            program().note(title);
            if (!confirmed()) {
                return ExitCode.FAILED;
            }
        }
        AddVmResponse answer = call(client, request, false);
        Surroundings here = program().surroundings();
        program()
                .printer()
                .print(
                        () -> ProtoJson.tree(answer),
                        () -> VmDetails.show(
                                answer.getVm(),
                                here.clock().instant(),
                                here.zone(),
                                program().colours()));
        return ExitCode.DONE;
    }

    private AddVmResponse call(ClusterClient client, AddVmRequest request, boolean isDry) {
        AddVmResponse answer = VmBatch.call(this, client, request, isDry);
        // A person who was asked has seen the notes of the dry run.
        if (isDry || !program().asks()) {
            answer.getNotesList().forEach(program()::note);
        }
        return answer;
    }

    private static String title(AddVmRequest request) {
        VmSpec spec = request.getSpec();
        String size = spec.getMemory() == 0
                ? " as its host describes it"
                : " with " + Quantities.bytes(spec.getMemory()) + " and "
                        + Quantities.count(spec.getCpus(), "processor");
        return "add VM " + spec.getName() + size
                + (request.getNode().isEmpty() ? "" : " on " + request.getNode())
                + (request.getDesiredValue() == 0 ? "" : ", " + StateLabels.lower(request.getDesired()));
    }
}
