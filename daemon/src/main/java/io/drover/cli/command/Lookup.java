package io.drover.cli.command;

import io.drover.cli.output.StatusView;
import io.drover.client.ClusterClient;
import io.drover.model.VmId;
import io.drover.model.text.NameMatch;
import io.drover.model.text.NearMiss;
import io.drover.proto.v1.ClusterHealth;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.VmStatus;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** Finds nodes and VMs in a status by name, as the coordinator does. */
public final class Lookup {
    private static final int GREATEST_LIST = 20;

    private Lookup() {}

    /**
     * Returns a status whose lists can be believed.
     *
     * @throws CommandException if its agent has no coordinator, and has never read the records
     */
    public static GetStatusResponse known(GetStatusResponse status) {
        if (StatusView.knowsNothing(status)) {
            throw CommandException.of(
                    ExitCode.NO_COORDINATOR,
                    "the nodes and VMs are not known",
                    status.getAnsweredBy() + " has no coordinator, and no copy of the cluster database",
                    "ask another agent with --agents HOST:PORT",
                    "see why with: drover status");
        }
        return status;
    }

    /** Returns the status for a command that only shows a part of it, and warns if it is not current. */
    public static GetStatusResponse shown(GetStatusResponse status, RootCommand program) {
        if (known(status).getHealth() == ClusterHealth.CLUSTER_HEALTH_NO_COORDINATOR) {
            program.warn("the cluster has no coordinator; " + StatusView.age(status));
        }
        return status;
    }

    /** Returns a status that has this VM. If there is none, it has all, so that a refusal can name the nearest. */
    public static GetStatusResponse statusWith(ClusterClient client, String vm) {
        GetStatusResponse status = client.statusOf(vm);
        return status.getVmsCount() > 0 ? status : client.status();
    }

    public static NodeStatus node(GetStatusResponse status, String name) {
        return node(status, name, NameMatch::ofNode);
    }

    /** Finds a node that is to be fenced. Only case is ignored, as by the coordinator. */
    public static NodeStatus nodeToFence(GetStatusResponse status, String name) {
        return node(status, name, NameMatch::of);
    }

    private static NodeStatus node(
            GetStatusResponse status, String name, BiFunction<String, List<String>, Optional<String>> match) {
        List<String> names = nodeNames(known(status));
        return status.getNodes(names.indexOf(match.apply(name, names).orElseThrow(() -> unknown("node", name, names))));
    }

    public static VmStatus vm(GetStatusResponse status, String name) {
        List<String> names =
                known(status).getVmsList().stream().map(VmStatus::getName).toList();
        return status.getVms(names.indexOf(byNameOnHost(status, name)
                .or(() -> NameMatch.of(name, names))
                .orElseThrow(() -> unknown("vm", name, names))));
    }

    /** Finds a VM by the name that it had on its host when it was added. */
    public static Optional<String> byNameOnHost(GetStatusResponse status, String name) {
        return status.getVmsList().stream()
                .map(VmStatus::getName)
                .filter(VmId.of(name).value()::equals)
                .findFirst();
    }

    public static List<String> nodeNames(GetStatusResponse status) {
        return status.getNodesList().stream().map(NodeStatus::getName).toList();
    }

    private static CommandException unknown(String kind, String name, List<String> known) {
        String noun = kind.equals("vm") ? "VM" : kind;
        String list = String.join(", ", known.subList(0, Math.min(GREATEST_LIST, known.size())));
        String why = known.isEmpty()
                ? "the cluster has no " + noun
                : "the cluster has " + list + (known.size() > GREATEST_LIST ? ", ..." : "");
        List<String> remedies = new ArrayList<>();
        NearMiss.of(name, known).ifPresent(nearest -> remedies.add("did you mean '" + nearest + "'?"));
        remedies.add("list them with: drover " + kind + " list");
        return new CommandException(ExitCode.USAGE, "unknown " + noun + " '" + name + "'", why, remedies);
    }

    /** Returns the names of the VMs that hosts have in memory, and that are not in the cluster. */
    public static Set<String> runningOutside(GetStatusResponse status) {
        return status.getNodesList().stream()
                .flatMap(node -> node.getOtherVmsList().stream())
                .collect(Collectors.toSet());
    }

    /** Returns the names of the VMs, without the roles that nobody has added. */
    public static List<String> added(GetStatusResponse status) {
        return status.getVmsList().stream()
                .filter(vm -> !vm.getSpec().getDiscovered())
                .map(VmStatus::getName)
                .toList();
    }
}
