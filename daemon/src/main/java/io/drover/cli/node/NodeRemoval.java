package io.drover.cli.node;

import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.CommandSteps;
import io.drover.cli.command.OperationProgress;
import io.drover.cli.command.RootCommand;
import io.drover.cli.output.Quantities;
import io.drover.client.ClusterClient;
import io.drover.client.ClusterPoller;
import io.drover.model.problem.RefusalCode;
import io.drover.model.problem.WindowsFaults;
import io.drover.model.remedy.ActionKind;
import io.drover.model.windows.WindowsNodeState;
import io.drover.model.windows.WindowsState;
import io.drover.platform.json.ProtoJson;
import io.drover.proto.v1.ClusterHealth;
import io.drover.proto.v1.DrainNodeRequest;
import io.drover.proto.v1.DrainNodeResponse;
import io.drover.proto.v1.DrainStatus;
import io.drover.proto.v1.FailbackMode;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.PlanEvictionRequest;
import io.drover.proto.v1.PlanEvictionResponse;
import io.drover.proto.v1.RemainingVm;
import io.drover.proto.v1.RemoveNodeRequest;
import io.drover.proto.v1.RemoveVoterRequest;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.ResumeNodeRequest;
import io.drover.proto.v1.RevokeCertificateRequest;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiPredicate;
import tools.jackson.databind.node.ObjectNode;

/**
 * Carries out the cluster's plan to evict a node, by ordinary requests. An interrupted command may be repeated. Planning
 * throws {@link CommandException} for a step that the cluster would refuse.
 */
final class NodeRemoval {
    /** Allows for several changes of the voters, a lease apart. */
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final CommandSteps steps;
    private final RootCommand program;
    private final ClusterClient client;
    private final String name;
    private final Duration limit;
    private final PlanEvictionResponse plan;
    private List<RemainingVm> remaining = List.of();

    /** Has no steps yet. Takes the limit for each wait. */
    NodeRemoval(BaseCommand command, ClusterClient client, PlanEvictionResponse plan, Duration limit) {
        this.steps = new CommandSteps(command);
        this.program = command.program();
        this.client = client;
        this.plan = plan;
        this.name = plan.getNode();
        this.limit = limit;
    }

    /** Plans the eviction of a node that is down, up to the revocation of its agent's certificates. */
    static NodeRemoval ofFailed(BaseCommand command, ClusterClient client, String typed) {
        NodeRemoval removal = new NodeRemoval(command, client, ask(client, typed, false), LIMIT);
        removal.planVote();
        removal.node().ifPresent(removal::planRemoval);
        removal.planAgentRevocation();
        return removal;
    }

    static PlanEvictionResponse ask(ClusterClient client, String node, boolean isLeaving) {
        return client.read(stub -> stub.planEviction(PlanEvictionRequest.newBuilder()
                .setNode(node)
                .setLeaving(isLeaving)
                .build()));
    }

    /** Returns what is left to do by hand. */
    List<String> notes() {
        return plan.getNotesList();
    }

    String name() {
        return name;
    }

    /** Returns the node as the coordinator sees it; empty if it is removed. */
    Optional<NodeStatus> node() {
        return find(status());
    }

    private GetStatusResponse status() {
        GetStatusResponse status = client.status();
        if (status.getHealth() == ClusterHealth.CLUSTER_HEALTH_NO_COORDINATOR) {
            throw CommandException.of(
                    ExitCode.NO_COORDINATOR,
                    "node " + name + " was not evicted",
                    "there is no coordinator",
                    "drover status");
        }
        return status;
    }

    private Optional<NodeStatus> find(GetStatusResponse status) {
        return status.getNodesList().stream()
                .filter(node -> node.getName().equals(name))
                .findFirst();
    }

    void plan(String text, CommandSteps.Action action) {
        steps.plan(text, action);
    }

    /** Plans to move Drover's own VMs off a node. Its roles stay, and a pause of Drover's in Windows is lifted first. */
    void planDrain(NodeStatus node) {
        if (node.getWitness() || node.getState() == NodeState.NODE_STATE_DOWN) {
            return;
        }
        boolean isPaused = node.getState() == NodeState.NODE_STATE_PAUSED;
        boolean resumes = isPaused && node.getWindows().getPausedByDrover();
        if (resumes) {
            plan("resume " + name + " in its Windows cluster", this::resume);
        } else if (isPaused && node.getVmsCount() == 0) {
            return;
        }
        boolean hasBegun = node.getDrainStatus() == DrainStatus.DRAIN_STATUS_IN_PROGRESS;
        if (!hasBegun && drain(true).getPlan().getBlockedCount() > 0) {
            throw CommandException.of(
                    ExitCode.REFUSED,
                    "node " + name + " was not evicted",
                    "some of its VMs cannot move",
                    "drover node drain " + name + " --dry-run");
        }
        plan("drain " + name + (node.hasWindows() ? " of the VMs that are no roles" : ""), () -> {
            String operation = hasBegun && !resumes
                    ? node.getDrainOperation()
                    : drain(false).getOperation().getId();
            ExitCode code =
                    OperationProgress.verdict(program, new OperationProgress(program, client).untilEnd(operation));
            if (code != ExitCode.DONE) {
                throw CommandException.of(
                        code,
                        "node " + name + " was not evicted",
                        "the node still has VMs",
                        "move or stop its VMs, then run this command again");
            }
        });
    }

    private void resume() {
        ResumeNodeRequest request = ResumeNodeRequest.newBuilder()
                .setContext(context(false))
                .setNode(name)
                .setFailback(FailbackMode.FAILBACK_MODE_NONE)
                .build();
        String operation =
                client.write(stub -> stub.resumeNode(request)).getOperation().getId();
        ExitCode code = OperationProgress.verdict(program, new OperationProgress(program, client).untilEnd(operation));
        if (code != ExitCode.DONE) {
            throw CommandException.of(
                    code,
                    "node " + name + " was not evicted",
                    "its Windows cluster has not resumed it",
                    "resume the node there, then run this command again");
        }
    }

    /** Tells of a pause in Windows that outlasts the agent. A failing host keeps it, and so does a person's. */
    void notePause() {
        node().map(NodeStatus::getWindows)
                .filter(windows -> windows.getPausedByDrover()
                        || WindowsState.parse(windows.getState(), WindowsNodeState.UNKNOWN)
                                .isPaused())
                .ifPresent(windows -> program.note(WindowsFaults.staysPaused(windows.getNode())));
    }

    private DrainNodeResponse drain(boolean isDry) {
        DrainNodeRequest request = DrainNodeRequest.newBuilder()
                .setContext(context(isDry))
                .setNode(name)
                .setDeadline(Quantities.toProto(limit))
                .setLeaveRoles(true)
                .build();
        return client.write(stub -> stub.drainNode(request));
    }

    private void plan(ActionKind kind, CommandSteps.Action action) {
        plan.getStepsList().stream()
                .filter(step -> step.getAction().getKind().equals(kind.label()))
                .forEach(step -> plan(step.getText(), action));
    }

    void planVote() {
        plan(ActionKind.REMOVE_VOTER, () -> {
            RemoveVoterRequest request = RemoveVoterRequest.newBuilder()
                    .setContext(context(false))
                    .setNode(name)
                    .build();
            client.write(stub -> stub.removeVoter(request));
        });
    }

    void awaitNoVote() {
        await(
                "the node is still a voter",
                (status, node) -> !node.getVoter() && status.getQuorum().getKnown());
    }

    /** Waits until the node is down and its session has ended. */
    void awaitDown(String otherwise) {
        await(
                otherwise,
                (status, node) -> node.getState() == NodeState.NODE_STATE_DOWN
                        && node.getGrpcAddress().isEmpty());
    }

    /** Waits until the coordinator has released the roles that stay on the node. */
    void awaitNoVms() {
        await("the node still owns VMs", (status, node) -> node.getVmsCount() == 0);
    }

    private void await(String otherwise, BiPredicate<GetStatusResponse, NodeStatus> isDone) {
        try {
            new ClusterPoller(name, this::status, limit, () -> {})
                    .until(status -> find(status)
                            .filter(node -> !isDone.test(status, node))
                            .map(node -> otherwise));
        } catch (CommandException e) {
            throw CommandException.of(
                    ExitCode.DEADLINE,
                    "node " + name + " was not evicted within " + limit.toSeconds() + " s",
                    e.why(),
                    "start or evict the other nodes that are down, then run this command again",
                    "drover quorum show");
        }
    }

    void planRemoval(NodeStatus node) {
        remaining = node.getRemainingVmsList();
        if (!node.hasHeardAgo() && !node.getWitness()) {
            program.note(
                    name + " has not reported to this coordinator, so it may have unclustered VMs that are not listed");
        }
        plan(ActionKind.REMOVE_NODE, () -> {
            awaitNoVote();
            awaitDown("its agent is running");
            RemoveNodeRequest request = RemoveNodeRequest.newBuilder()
                    .setContext(context(false))
                    .setNode(name)
                    .setForce(true)
                    .build();
            client.write(stub -> stub.removeNode(request));
        });
    }

    /** Returns false if the cluster knows no valid certificate of the agent. */
    boolean planAgentRevocation() {
        boolean isKnown = plan.getCertificatesList().contains(name);
        if (isKnown) {
            planRevocation(name);
        }
        return isKnown;
    }

    /** Plan this last: these may be the caller's own credentials. */
    void planAdministratorRevocation() {
        plan.getCertificatesList().stream()
                .filter(holder -> !holder.equals(name))
                .forEach(this::planRevocation);
    }

    private void planRevocation(String holder) {
        plan("revoke the certificates of " + holder, () -> revoke(holder));
    }

    /** Takes a name or a serial number. Forces it, because an agent may not have noticed yet that the node is gone. */
    void revoke(String certificate) {
        RevokeCertificateRequest request = RevokeCertificateRequest.newBuilder()
                .setContext(context(false))
                .setCertificate(certificate)
                .setForce(true)
                .build();
        try {
            client.write(stub -> ClusterClient.access(stub).revokeCertificate(request))
                    .getEffectsList()
                    .forEach(program::note);
        } catch (CommandException e) {
            // Whoever revokes their own certificate is refused the answer.
            if (e.refusal() != RefusalCode.CERTIFICATE_REVOKED) {
                throw e;
            }
        }
    }

    private RequestContext context(boolean isDry) {
        return RequestContext.newBuilder()
                .setActor(program.surroundings().account())
                .setReason(program.reason())
                .setDryRun(isDry)
                .setRequestId(UUID.randomUUID().toString())
                .build();
    }

    /** Shows the steps, or carries them out. Returns false if the operator declines. */
    boolean carryOut(boolean isDryRun) {
        remaining.forEach(
                vm -> program.note("VM " + vm.getName() + " is still registered on " + name + ": " + vm.getNote()));
        return steps.carryOut(isDryRun);
    }

    /** Returns the steps and the remaining VMs for {@code -o json}. */
    ObjectNode effects() {
        ObjectNode answer = steps.effects();
        answer.set("remainingVms", ProtoJson.array(remaining));
        return answer;
    }
}
