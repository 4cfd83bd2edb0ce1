package io.drover.cli.vm;

import io.drover.cli.command.WriteCommand;
import io.drover.cli.output.Quantities;
import io.drover.cli.output.StateLabels;
import io.drover.cli.output.VmDetails;
import io.drover.client.ClusterClient;
import io.drover.model.problem.FaultRemedies;
import io.drover.model.text.NameMatch;
import io.drover.model.text.NearMiss;
import io.drover.model.text.SizeText;
import io.drover.platform.json.ProtoJson;
import io.drover.platform.messages.RemedyText;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.AddVmResponse;
import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.DiscoveredVm;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.MachineSpec;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.VmSpec;
import io.drover.proto.v1.VmState;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import io.drover.shell.Surroundings;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code drover vm add}. */
@Command(
        name = "add",
        description = {
            "Adds VMs to the cluster. A running VM is neither paused nor restarted.",
            "Options take precedence over the -f file, whose keys are the names of options and"
                    + " VM settings. All other values are read from the VM's host.",
            "With several VMs, the exit code is 3 if any VM was refused."
                    + " VMs that --all skips do not count as refused."
        })
final class VmAddCommand extends WriteCommand {
    private static final String NAMES_OR_ALL =
            "specify either VM names or --all; to list the VMs on the hosts: drover vm discover";

    @Parameters(
            paramLabel = "VM",
            arity = "0..*",
            description = "Names or GUIDs of the VMs, or patterns with * and ? that match VMs on the hosts."
                    + " Default: the 'name' key in the -f file.")
    private List<String> names = List.of();

    @Option(
            names = "--all",
            description =
                    "Add all VMs on the hosts, except replicas, copies and roles of a Windows failover cluster, which are monitored anyway. With --protection monitor-only, the roles are added too, and all these VMs are monitor only.")
    private boolean all;

    @Mixin
    private VmOptions options = new VmOptions();

    private @Nullable GetStatusResponse status;

    @Override
    protected ExitCode run(ClusterClient client) {
        List<VmOptions.Described> described = options.describe();
        if (described.size() > 1 && (all || !names.isEmpty())) {
            throw usage("the file describes " + described.size() + " VMs", "omit the VM names and --all");
        }
        VmNames given = new VmNames(all ? List.of("*") : names);
        if (all && !(names.isEmpty() && described.get(0).names().isEmpty())) {
            throw usage("--all cannot be combined with VM names", NAMES_OR_ALL);
        }

        List<AddVmRequest> requests = given.hasPattern() ? List.of() : named(described, client);
        warn(described, client);
        VmBatch batch = new VmBatch(this, client);
        ExitCode code = given.hasPattern()
                ? batch.addDiscovered(described.get(0).request(), found -> all ? name -> true : given.among(found))
                : requests.size() == 1 ? addOne(client, requests.get(0)) : batch.add(requests);
        if (isPairWithoutWitness(status(client)) && status(client).getQuorum().getUnneeded()) {
            // Only now is it known whether one of the VMs needs the quorum.
            warnOfWitness(client.status());
        }
        return code;
    }

    private static boolean isPairWithoutWitness(GetStatusResponse cluster) {
        return cluster.getNodesCount() == 2 && cluster.getNodesList().stream().noneMatch(NodeStatus::getWitness);
    }

    private void warnOfWitness(GetStatusResponse cluster) {
        if (isPairWithoutWitness(cluster) && !cluster.getQuorum().getUnneeded()) {
            program().warn(RemedyText.of(FaultRemedies.NO_WITNESS));
        }
    }

    private List<AddVmRequest> named(List<VmOptions.Described> described, ClusterClient client) {
        List<AddVmRequest> requests = new ArrayList<>();
        for (int i = 0; i < described.size(); i++) {
            VmOptions.Described entry = described.get(i);
            List<String> meant = names.isEmpty() ? entry.names() : names;
            String identifier = entry.request().getSpec().getHypervisorId();
            if (meant.isEmpty()
                    && !identifier.isEmpty()
                    && entry.request().getSpec().getMemory() == 0) {
                meant = List.of(identifier);
            }
            if (meant.isEmpty()) {
                throw described.size() == 1
                        ? usage("no VM was specified", NAMES_OR_ALL)
                        : usage("VM number " + (i + 1) + " of the file has no name", "add the key 'name' to each VM");
            }
            AddVmRequest request = withMachine(entry.request());
            meant.stream().distinct().forEach(name -> requests.add(VmBatch.named(request, name)));
        }
        return leavingOff(requests, client);
    }

    /** The cluster starts a VM whose memory is given. A file's memory must not start one that is off on its host. */
    private List<AddVmRequest> leavingOff(List<AddVmRequest> requests, ClusterClient client) {
        Predicate<AddVmRequest> isOpen = request ->
                request.getSpec().getMemory() > 0 && request.getDesired() == DesiredState.DESIRED_STATE_UNSPECIFIED;
        if (requests.stream().noneMatch(isOpen)) {
            return requests;
        }
        // A QEMU host has only what it ran last, which is no wish that the VM stays off.
        List<DiscoveredVm> registered = VmDiscoverCommand.discover(program(), client, "").getVmsList().stream()
                .filter(vm -> !vm.getHypervisorId().isEmpty())
                .toList();
        return requests.stream()
                .map(request -> !isOpen.test(request)
                        ? request
                        : request.toBuilder()
                                .setDesired(
                                        isOff(request.getSpec(), registered)
                                                ? DesiredState.DESIRED_STATE_OFF
                                                : DesiredState.DESIRED_STATE_RUNNING)
                                .build())
                .toList();
    }

    private static boolean isOff(VmSpec vm, List<DiscoveredVm> registered) {
        List<DiscoveredVm> copies = registered.stream()
                .filter(each -> vm.getHypervisorId().isEmpty()
                        ? each.getName().equalsIgnoreCase(vm.getName())
                        : each.getHypervisorId().equalsIgnoreCase(vm.getHypervisorId()))
                .toList();
        return !copies.isEmpty() && copies.stream().allMatch(each -> each.getState() == VmState.VM_STATE_OFF);
    }

    /** A guest that boots from a disk gets the default machine. */
    private static AddVmRequest withMachine(AddVmRequest request) {
        VmSpec spec = request.getSpec();
        boolean getsDefault = !spec.hasMachine()
                && spec.getDisksCount() > 0
                && spec.getBootImage().isEmpty();
        return getsDefault
                ? request.toBuilder()
                        .setSpec(spec.toBuilder().setMachine(MachineSpec.getDefaultInstance()))
                        .build()
                : request;
    }

    private void warn(List<VmOptions.Described> described, ClusterClient client) {
        described.stream()
                .flatMap(entry -> SizeText.warning(entry.memory(), SizeText.Gb.BINARY).stream())
                .distinct()
                .forEach(program()::warn);
        Set<String> owners = new TreeSet<>();
        for (VmOptions.Described entry : described) {
            owners.addAll(entry.request().getSpec().getPossibleOwnersList());
            owners.addAll(entry.request().getSpec().getPreferredOwnersList());
        }
        List<NodeStatus> members = status(client).getNodesList();
        warnOfWitness(status(client));
        List<String> nodes = members.stream().map(NodeStatus::getName).toList();
        owners.stream()
                .filter(owner ->
                        !nodes.isEmpty() && NameMatch.ofNode(owner, nodes).isEmpty())
                .forEach(owner ->
                        program().warn("owner '" + owner + "' is not in the cluster" + NearMiss.hint(owner, nodes)));
    }

    /** Asks at most once, however many VMs the file has. */
    private GetStatusResponse status(ClusterClient client) {
        if (status == null) {
            status = client.status();
        }
        return status;
    }

    private static CommandException usage(String what, String remedy) {
        return CommandException.of(ExitCode.USAGE, what, "", remedy);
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
                ? " as configured on its host"
                : " with " + Quantities.bytes(spec.getMemory()) + " and "
                        + Quantities.count(spec.getCpus(), "processor");
        return "add VM " + spec.getName() + size
                + (request.getNode().isEmpty() ? "" : " on " + request.getNode())
                + (request.getDesiredValue() == 0 ? "" : ", " + StateLabels.lower(request.getDesired()));
    }
}
