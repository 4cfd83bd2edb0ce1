package io.drover.cli.status;

import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.Lookup;
import io.drover.cli.output.Colour;
import io.drover.cli.output.EstimateView;
import io.drover.cli.output.Quantities;
import io.drover.cli.output.RecoveryView;
import io.drover.cli.output.ReplicationView;
import io.drover.cli.output.StateLabels;
import io.drover.cli.output.Table;
import io.drover.cli.output.TestFailoverView;
import io.drover.cli.output.WindowsView;
import io.drover.client.ClusterClient;
import io.drover.model.Labelled;
import io.drover.model.problem.Cause;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.text.NameOrder;
import io.drover.model.text.Printable;
import io.drover.model.text.Summaries;
import io.drover.model.vm.Protection;
import io.drover.platform.json.ProtoJson;
import io.drover.platform.messages.FaultMessages;
import io.drover.platform.messages.VmHosts;
import io.drover.platform.messages.VmProtection;
import io.drover.proto.v1.Care;
import io.drover.proto.v1.ClusterHealth;
import io.drover.proto.v1.FailoverAdvice;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.ListRehearsalsRequest;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.Outlook;
import io.drover.proto.v1.RehearsalResult;
import io.drover.proto.v1.RehearsalServiceGrpc;
import io.drover.proto.v1.VmPriority;
import io.drover.proto.v1.VmStatus;
import io.drover.proto.v1.WindowsRuling;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** {@code drover validate}. */
@Command(
        name = "validate",
        description = {
            "Checks that each VM can fail over and that each host can be drained."
                    + " The check does not affect running VMs.",
            "Also estimates each VM's failover time, suggests how to shorten it, and names old checkpoints."
                    + " Suggestions do not affect the exit code.",
            "For Hyper-V hosts, also shows the last test failover, the state of Hyper-V Replica, and which VMs could"
                    + " be recovered from their replicas. Warns if no voter can see a running host's signs of life.",
            "Exit code 1: a highly available VM cannot fail over, a VM cannot be recovered from its replica, a host"
                    + " cannot be drained of VMs that are not recoverable, a fencing device fails its test, replication is"
                    + " failing or unknown, a node is down or has a hardware fault, a Windows failover cluster has a problem,"
                    + " no VM would start after a power failure, or a failover or drain could not be checked."
        })
public final class ValidateCommand extends BaseCommand.Client {
    private static final Set<FaultKind> DECISIVE = Set.of(FaultKind.FENCING_DEVICE, FaultKind.NO_COLD_START);
    private static final Set<FaultKind> OF_HOSTS =
            Set.of(FaultKind.NODE_DOWN, FaultKind.WINDOWS_CLUSTER, FaultKind.WINDOWS_CLUSTER_DEGRADED);

    @Parameters(paramLabel = "VM", description = "Check only these VMs, and skip the host checks.")
    private List<String> names = List.of();

    @Override
    protected ExitCode run(ClusterClient client) {
        GetStatusResponse status = client.status();
        if (status.getHealth() == ClusterHealth.CLUSTER_HEALTH_NO_COORDINATOR) {
            throw CommandException.of(
                    ExitCode.NO_COORDINATOR,
                    "no VM could fail over now",
                    "the cluster has no coordinator",
                    "see why with: drover status");
        }
        List<VmStatus> vms = names.isEmpty()
                ? status.getVmsList().stream()
                        .sorted(Comparator.comparing(VmStatus::getName, NameOrder::compare))
                        .toList()
                : names.stream().map(name -> Lookup.vm(status, name)).toList();
        List<NodeStatus> hosts = status.getNodesList().stream()
                .filter(node -> names.isEmpty() && node.hasDrain())
                .sorted(Comparator.comparing(NodeStatus::getName, NameOrder::compare))
                .toList();
        List<String> problems = FaultMessages.problems(status)
                .filter(problem -> DECISIVE.contains(problem.kind()) || (names.isEmpty() && isOfHosts(problem)))
                .map(Fault::text)
                .toList();
        List<RehearsalResult> testFailovers = names.isEmpty() ? testFailovers(client) : List.of();
        List<FailoverAdvice> advice = adviceFor(vms, status);
        program()
                .printer()
                .print(
                        () -> tree(vms, hosts, problems, testFailovers, advice)
                                .put("leaseAdvice", status.getLeaseAdvice())
                                .put("checkpointAdvice", status.getCheckpointAdvice()),
                        () -> lines(vms, hosts, problems, testFailovers, advice, status));
        boolean isWell = vms.stream().noneMatch(this::isUnsafe)
                && vms.stream()
                        .filter(VmStatus::hasReplication)
                        .map(VmStatus::getReplication)
                        .allMatch(ReplicationView::isCurrent)
                && hosts.stream()
                        .allMatch(host ->
                                host.getDrain().getPossible() || host.getDrain().getOnlyRecoverableVmsStay());
        return isWell && problems.isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
    }

    private static boolean isOfHosts(Fault problem) {
        return OF_HOSTS.contains(problem.kind()) || problem.cause() == Cause.HARDWARE_FAULT;
    }

    private static List<FailoverAdvice> adviceFor(List<VmStatus> vms, GetStatusResponse status) {
        Set<String> ids = vms.stream()
                .flatMap(vm -> vm.getFailover().getEstimate().getAdviceList().stream())
                .collect(Collectors.toSet());
        return status.getFailoverAdviceList().stream()
                .filter(advice -> ids.contains(advice.getId()))
                .toList();
    }

    /** Test failovers do not change the verdict, so an agent that cannot tell of them is no failure. */
    private static List<RehearsalResult> testFailovers(ClusterClient client) {
        try {
            return client.read(stub -> RehearsalServiceGrpc.newBlockingStub(stub.getChannel())
                            .withDeadline(stub.getCallOptions().getDeadline())
                            .listRehearsals(ListRehearsalsRequest.getDefaultInstance()))
                    .getResultsList();
        } catch (CommandException e) {
            return List.of();
        }
    }

    private boolean isUnsafe(VmStatus vm) {

        return vm.hasFailover()
                && !vm.getFailover().getPossible()
                && !isRecoverable(vm)
                && (isMeantToFailOver(vm) || isMeantToBeRecoverable(vm) || !names.isEmpty());
    }

    private static boolean isRecoverable(VmStatus vm) {
        return VmProtection.of(vm) == Protection.REPLICA;
    }

    /** Drover does not recover a VM that it only monitors, or whose replica is outside the cluster. */
    private static boolean isMeantToBeRecoverable(VmStatus vm) {
        return vm.hasProtection()
                && vm.getCare() == Care.CARE_MOVED
                && vm.getPriority() != VmPriority.VM_PRIORITY_NO_AUTO_START
                && !vm.getReplicaRecovery().getTarget().isEmpty();
    }

    private static boolean isMeantToFailOver(VmStatus vm) {
        if (vm.getFailover().hasObstacle()) {
            return Labelled.find(
                            ObstacleKind.class, vm.getFailover().getObstacle().getKind())
                    .filter(ObstacleKind::isOptOut)
                    .isEmpty();
        }
        return vm.getCare() == Care.CARE_PROTECTED && vm.getPriority() != VmPriority.VM_PRIORITY_NO_AUTO_START;
    }

    private static ObjectNode tree(
            List<VmStatus> vms,
            List<NodeStatus> hosts,
            List<String> problems,
            List<RehearsalResult> testFailovers,
            List<FailoverAdvice> advice) {
        ObjectNode tree = JsonNodeFactory.instance.objectNode();
        ArrayNode ofVms = tree.putArray("vms");
        for (VmStatus vm : vms) {
            ObjectNode entry = ofVms.addObject()
                    .put("name", vm.getName())
                    .put("node", vm.getNode())
                    .put("protection", VmProtection.of(vm).label());
            entry.set("failover", vm.hasFailover() ? ProtoJson.tree(vm.getFailover()) : tree.nullNode());
            if (vm.hasReplication()) {
                entry.set("replication", ProtoJson.tree(vm.getReplication()));
            }
        }
        ArrayNode ofHosts = tree.putArray("nodes");
        for (NodeStatus host : hosts) {
            ObjectNode entry = ofHosts.addObject().put("name", host.getName());
            entry.set("drain", ProtoJson.tree(host.getDrain()));
            if (host.getWindows().hasMayGoDown()) {
                entry.set("mayGoDown", ProtoJson.tree(host.getWindows().getMayGoDown()));
            }
            host.getBlockedProbesList().forEach(entry.putArray("blockedProbes")::add);
        }
        problems.forEach(tree.putArray("problems")::add);
        tree.set("rehearsals", ProtoJson.array(testFailovers));
        tree.set("advice", ProtoJson.array(advice));
        ArrayNode recoveries = tree.putArray("replicaRecovery");
        RecoveryView.byHost(vms)
                .forEach((host, replicas) -> recoveries
                        .addObject()
                        .put("node", host)
                        .put("fitTogether", RecoveryView.fitTogether(replicas))
                        .set("vms", ProtoJson.array(replicas)));
        return tree;
    }

    private List<String> lines(
            List<VmStatus> vms,
            List<NodeStatus> hosts,
            List<String> problems,
            List<RehearsalResult> testFailovers,
            List<FailoverAdvice> advice,
            GetStatusResponse status) {
        Instant now = Quantities.instant(status.getAt());
        List<String> lines = new ArrayList<>();
        if (!vms.isEmpty() || status.getWindowsClustersCount() == 0) {
            lines.addAll(summary(vms, status));
        }
        if (names.isEmpty()) {
            status.getWindowsClustersList().forEach(windows -> {
                lines.add("Windows cluster " + WindowsView.summary(windows));
                windows.getNoticesList().forEach(notice -> lines.add(Printable.line("note: " + notice)));
            });
        }
        for (Table table : List.of(vmTable(vms), hostTable(hosts), rebootTable(hosts))) {
            if (!table.isEmpty()) {
                lines.add("");
                lines.addAll(table.lines(program().printer().colours()));
            }
        }
        lines.addAll(lastMigrations(hosts));
        if (vms.stream().anyMatch(VmStatus::hasReplication)) {
            lines.add("");
            lines.addAll(ReplicationView.table(vms, program().printer().colours()));
        }
        lines.addAll(ReplicationView.findings(vms));
        lines.addAll(
                new RecoveryView(now, program().surroundings().zone(), program().colours()).hosts(vms));
        // The test of a failover from a share says nothing about roles or replicas.
        boolean dependsOnReplicas = VmProtection.count(vms, Protection.HIGHLY_AVAILABLE) == 0
                && vms.stream().anyMatch(VmStatus::hasReplication);
        lines.addAll(TestFailoverView.results(
                status.getQuorum().getUnneeded() || dependsOnReplicas ? List.of() : testFailovers,
                program().surroundings().zone(),
                program().printer().colours()));
        lines.addAll(EstimateView.lines(vms, advice, program().printer().colours()));
        Stream.of(status.getLeaseAdvice(), status.getCheckpointAdvice())
                .filter(text -> !text.isEmpty())
                .forEach(text -> lines.addAll(List.of("", Printable.line("advice: " + text))));
        hosts.stream()
                .filter(host -> host.getBlockedProbesCount() > 0)
                .forEach(host -> lines.addAll(blockedProbes(host)));
        problems.forEach(problem -> lines.addAll(List.of("", problem)));
        return lines;
    }

    private static List<String> summary(List<VmStatus> vms, GetStatusResponse status) {
        long safe = vms.stream().filter(vm -> vm.getFailover().getPossible()).count();
        long recoverable = vms.stream().filter(ValidateCommand::isRecoverable).count();
        List<String> lines = new ArrayList<>();
        if (recoverable == 0 || safe > 0 || VmProtection.count(vms, Protection.HIGHLY_AVAILABLE) > 0) {
            lines.add(safe + " of " + Quantities.count(vms.size(), "VM") + " would fail over if their host failed now");
        }
        if (recoverable > 0) {
            lines.add(RecoveryView.summary(recoverable, vms.size()));
            if (status.getQuorum().getSpare() <= 0) {
                lines.add("the cluster can lose quorum with that host; the first step is then: drover quorum force");
            }
        }
        return lines;
    }

    private static Table vmTable(List<VmStatus> vms) {
        Table table = new Table()
                .column("VM")
                .column("NODE")
                .column("COULD FAIL OVER")
                .column("WHY NOT");
        for (VmStatus vm : vms) {
            Outlook outlook = vm.getFailover();
            if (!vm.hasFailover()) {
                table.row(vm.getName(), VmHosts.of(vm), "", "the VM is " + StateLabels.lower(vm.getState()));
            } else if (isRecoverable(vm)) {
                String how =
                        "manually, to its replica on " + vm.getReplicaRecovery().getTarget();
                table.row(vm.getName(), VmHosts.of(vm), new Table.Cell(how, Colour.GREEN), "");
            } else {
                table.row(
                        vm.getName(), VmHosts.of(vm), answer(outlook, StateLabels.failover(outlook)), outlook.getWhy());
            }
        }
        return table;
    }

    private static Table hostTable(List<NodeStatus> hosts) {
        Table table = new Table().column("NODE").column("COULD BE DRAINED").column("WHY NOT");
        for (NodeStatus host : hosts) {
            Outlook drain = host.getDrain();
            table.row(
                    host.getName(),
                    drain.getOnlyRecoverableVmsStay()
                            ? new Table.Cell("with --immovable", Colour.PLAIN)
                            : answer(drain, "yes"),
                    drain.getWhy());
        }
        return table;
    }

    /** No reading shows a firewall or a missing delegation, but a recent migration rules those out. */
    private List<String> lastMigrations(List<NodeStatus> hosts) {
        List<String> arrivals = hosts.stream()
                .filter(NodeStatus::hasLastMigrationAt)
                .map(host -> host.getName() + " at "
                        + Quantities.date(
                                host.getLastMigrationAt(),
                                program().surroundings().zone()))
                .toList();
        return arrivals.isEmpty()
                ? List.of()
                : List.of("", "the last live migration arrived on " + String.join(", on ", arrivals));
    }

    private static Table rebootTable(List<NodeStatus> hosts) {
        Table table =
                new Table().column("NODE").column("MAY GO DOWN ONCE DRAINED").column("WHY NOT");
        for (NodeStatus host : hosts) {
            if (host.getWindows().hasMayGoDown()) {
                WindowsRuling ruling = host.getWindows().getMayGoDown();
                table.row(host.getName(), WindowsView.answer(ruling), WindowsView.reasons(ruling));
            }
        }
        return table;
    }

    private static List<String> blockedProbes(NodeStatus host) {
        List<String> addresses = host.getBlockedProbesList();
        String ports = addresses.stream()
                .map(address -> address.substring(address.lastIndexOf(':') + 1))
                .distinct()
                .collect(Collectors.joining(" or "));
        return Stream.of(
                        "",
                        "warning: no voter can see the signs of life of " + host.getName()
                                + ", so after a failure its VMs wait until their disks are free or it is known to be off",
                        "  no answer at " + Summaries.names(addresses),
                        "  to do: allow TCP port " + ports + " from all nodes, including witnesses, to "
                                + host.getName())
                .map(Printable::line)
                .toList();
    }

    private static Table.Cell answer(Outlook outlook, String yes) {
        if (outlook.getNotChecked()) {
            return new Table.Cell("not checked", Colour.YELLOW);
        }
        return outlook.getPossible() ? new Table.Cell(yes, Colour.GREEN) : new Table.Cell("no", Colour.RED);
    }
}
