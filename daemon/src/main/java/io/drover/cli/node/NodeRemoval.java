package io.drover.cli.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.CommandSteps;
import io.drover.cli.command.Lookup;
import io.drover.cli.command.OperationWatch;
import io.drover.cli.command.RootCommand;
import io.drover.cli.output.Quantities;
import io.drover.client.ClusterClient;
import io.drover.client.ClusterPoller;
import io.drover.model.problem.RefusalCode;
import io.drover.model.text.NameMatch;
import io.drover.platform.json.ProtoJson;
import io.drover.proto.v1.CertificateStatus;
import io.drover.proto.v1.ClusterHealth;
import io.drover.proto.v1.DrainNodeRequest;
import io.drover.proto.v1.DrainNodeResponse;
import io.drover.proto.v1.DrainStatus;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.ListCertificatesRequest;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.RemainingVm;
import io.drover.proto.v1.RemoveNodeRequest;
import io.drover.proto.v1.RemoveVoterRequest;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.RevokeCertificateRequest;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import io.drover.tls.AccessRole;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiPredicate;

/**
 * The steps that take a node out of its cluster. They are planned from the cluster's present state and made by ordinary
 * requests, so an interrupted command may be repeated. Planning throws {@link CommandException} for a step that the
 * cluster would refuse.
 */
final class NodeRemoval {
    /** Allows for several changes of the voters, a lease apart. */
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final CommandSteps steps;
    private final RootCommand program;
    private final ClusterClient client;
    private final String name;
    private final Duration limit;
    private List<RemainingVm> remaining = List.of();

    /** Takes, beside its parts, the node's name and the limit for each wait. */
    NodeRemoval(BaseCommand command, ClusterClient client, String name, Duration limit) {
        this.steps = new CommandSteps(command);
        this.program = command.program();
        this.client = client;
        this.name = name;
        this.limit = limit;
    }

    /**
     * Plans the eviction of a node that is down, up to the revocation of its agent's certificates.
     *
     * @param done the word for what the command does to the node, such as "evicted"
     */
    static NodeRemoval ofFailed(BaseCommand command, ClusterClient client, String typed, String done) {
        // After an interruption, only the certificates may still know the name.
        String name = NameMatch.ofNode(typed, Lookup.nodeNames(client.status()))
                .or(() -> NameMatch.ofNode(
                        typed,
                        certificates(client).stream()
                                .map(CertificateStatus::getName)
                                .distinct()
                                .toList()))
                .orElse(typed);
        NodeRemoval removal = new NodeRemoval(command, client, name, LIMIT);
        Optional<NodeStatus> node = removal.node();
        if (node.isPresent()) {
            requireDown(node.get(), done);
            removal.requireNoVms(node.get());
            removal.planVote(node.get());
            removal.planRemoval(node.get());
        } else if (removal.certificatesOf(name, AccessRole.AGENT).isEmpty()) {
            throw CommandException.of(
                    ExitCode.USAGE, "unknown node '" + name + "'", "", "list them with: drover node list");
        }
        removal.planRevocation(name, AccessRole.AGENT);
        return removal;
    }

    private static void requireDown(NodeStatus node, String done) {
        if (node.getState() != NodeState.NODE_STATE_DOWN) {
            throw CommandException.of(
                    ExitCode.REFUSED,
                    "node " + node.getName() + " was not " + done,
                    "the node is not down",
                    "if the node still works: run 'drover node leave --for-good' on it",
                    "if the node is permanently off: drover node confirm-dead " + node.getName() + " --reason TEXT");
        }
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

    void planDrain(NodeStatus node) {
        if (node.getWitness()
                || node.getState() == NodeState.NODE_STATE_DOWN
                || (node.getState() == NodeState.NODE_STATE_PAUSED && node.getVmsCount() == 0)) {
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
        plan("drain " + name, () -> {
            String operation = hasBegun
                    ? node.getDrainOperation()
                    : drain(false).getOperation().getId();
            ExitCode code = OperationWatch.verdict(program, new OperationWatch(program, client).untilEnd(operation));
            if (code != ExitCode.DONE) {
                throw CommandException.of(
                        code,
                        "node " + name + " was not evicted",
                        "the node still has VMs",
                        "move or stop its VMs, then run this command again");
            }
        });
    }

    private DrainNodeResponse drain(boolean isDry) {
        DrainNodeRequest request = DrainNodeRequest.newBuilder()
                .setContext(context(isDry))
                .setNode(name)
                .setDeadline(Quantities.toProto(limit))
                .build();
        return client.write(stub -> stub.drainNode(request));
    }

    void planVote(NodeStatus node) {
        if (removeVoter(true) || node.getVoter()) {
            plan("remove " + name + " from the voters", () -> {
                removeVoter(false);
                await(
                        "the node is still a voter",
                        (status, now) -> !now.getVoter() && status.getQuorum().getKnown());
            });
        }
    }

    /** Returns false if the node is not configured to vote. */
    private boolean removeVoter(boolean isDry) {
        RemoveVoterRequest request = RemoveVoterRequest.newBuilder()
                .setContext(context(isDry))
                .setNode(name)
                .build();
        try {
            client.write(stub -> stub.removeVoter(request));
            return true;
        } catch (CommandException e) {
            if (e.refusal() == RefusalCode.NOT_A_VOTER) {
                return false;
            }
            throw e;
        }
    }

    /** Waits until the node is down and its session has ended. */
    void awaitDown(String otherwise) {
        await(
                otherwise,
                (status, node) -> node.getState() == NodeState.NODE_STATE_DOWN
                        && node.getGrpcAddress().isEmpty());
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
        plan("evict node " + name + " and stop tracking its unclustered VMs", () -> {
            awaitDown("its agent is running");
            remove(false);
        });
    }

    /** Throws the cluster's refusal, which says how to release them, if the node still owns VMs. */
    private void requireNoVms(NodeStatus node) {
        if (node.getVmsCount() > 0) {
            remove(true);
        }
    }

    private void remove(boolean isDry) {
        RemoveNodeRequest request = RemoveNodeRequest.newBuilder()
                .setContext(context(isDry))
                .setNode(name)
                .setForce(true)
                .build();
        client.write(stub -> stub.removeNode(request));
    }

    /** Returns none for a cluster without TLS. */
    static List<CertificateStatus> certificates(ClusterClient client) {
        try {
            return client.read(stub ->
                            ClusterClient.access(stub).listCertificates(ListCertificatesRequest.getDefaultInstance()))
                    .getCertificatesList();
        } catch (CommandException e) {
            if (e.refusal() == RefusalCode.UNKNOWN_CALL) {
                return List.of();
            }
            throw e;
        }
    }

    /** Says what to do about the secrets on a host that is evicted in its absence; empty for a cluster without TLS. */
    static Optional<String> adviceOnSecrets(ClusterClient client, String node) {
        if (!client.hasCredentials()) {
            return Optional.empty();
        }
        boolean hasAuthority =
                certificates(client).stream().anyMatch(each -> each.getRole().equals(AccessRole.AGENT.toString()));
        return Optional.of("the disks of " + node + " still hold the cluster's secrets; unless you wipe them, "
                + (hasAuthority ? "run 'drover certs replace-ca', and then " : "")
                + "change the BMC and mail passwords and the webhook secrets");
    }

    List<CertificateStatus> certificatesOf(String holder, AccessRole role) {
        return certificates(client).stream()
                .filter(each -> each.getName().equals(holder) && each.getRole().equals(role.toString()))
                .toList();
    }

    void planRevocation(String holder, AccessRole role) {
        if (certificatesOf(holder, role).stream().anyMatch(each -> !each.getRevoked())) {
            plan("revoke the certificates of " + holder, () -> revoke(holder));
        }
    }

    /** Plan this last: these may be the caller's own credentials. */
    void planAdministratorRevocation() {
        planRevocation("admin@" + name, AccessRole.ADMINISTRATOR);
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
