package io.drover.api;

import io.drover.engine.coordinator.requests.Eviction;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.problem.RequestException;
import io.drover.model.problem.WindowsFaults;
import io.drover.model.text.NameMatch;
import io.drover.platform.messages.RemedyMessages;
import io.drover.proto.v1.PlanEvictionRequest;
import io.drover.proto.v1.PlanEvictionResponse;
import io.drover.tls.CertificateLedger;
import java.util.List;
import java.util.Optional;

/** Adds a node's certificates and secrets to its {@link Eviction}. Pure. */
final class EvictionPlans {
    private EvictionPlans() {}

    /**
     * Answers a request.
     *
     * @param ledger empty without TLS
     * @throws RequestException if the eviction is refused
     */
    static PlanEvictionResponse of(ClusterView view, Optional<CertificateLedger> ledger, PlanEvictionRequest request) {
        List<String> certified = ledger.map(CertificateLedger::nodes).orElse(List.of());
        Optional<String> member = NameMatch.ofNode(
                request.getNode(),
                view.nodes().keySet().stream().map(NodeId::value).toList());
        // After an interruption, only the certificates may still know the name.
        Optional<String> removed =
                member.isPresent() ? Optional.empty() : NameMatch.ofNode(request.getNode(), certified);
        String node = member.or(() -> removed).orElse(request.getNode());
        PlanEvictionResponse.Builder plan = PlanEvictionResponse.newBuilder().setNode(node);
        if (member.isPresent() || (removed.isEmpty() && !request.getLeaving())) {
            Eviction eviction = Eviction.of(view, NodeId.typed(node), host(request));
            if (eviction.refusal().isPresent()) {
                throw new RequestException(eviction.refusal().get());
            }
            plan.addAllSteps(RemedyMessages.toProto(eviction.steps()));
        }
        ledger.ifPresent(known -> plan.addAllCertificates(known.holdersOn(node)));
        if (!request.getLeaving()) {
            member.flatMap(name -> view.node(new NodeId(name)))
                    .filter(host -> host.record().windowsPause().isPresent())
                    .ifPresent(host -> plan.addNotes(WindowsFaults.staysPaused(WindowsClusters.nameOf(host))));
            member.flatMap(name -> view.node(new NodeId(name))).stream()
                    .flatMap(host -> host.record().owedRoles().stream())
                    .forEach(
                            role -> plan.addNotes(
                                    role
                                            + " was stopped for a drain, and stays off until you start it in Failover Cluster Manager"));
            plan.addAllNotes(
                    ledger.isPresent()
                            ? notesOnSecrets(node, certified.contains(node))
                            : List.of("this cluster is unauthenticated, so " + node
                                    + " rejoins if its agent starts again"));
        }
        return plan.build();
    }

    private static Eviction.Host host(PlanEvictionRequest request) {
        if (request.getLeaving()) {
            return Eviction.Host.LEAVING;
        }
        return request.getPoweredOff() ? Eviction.Host.POWERED_OFF : Eviction.Host.FAILED;
    }

    private static List<String> notesOnSecrets(String node, boolean isCertifiedHere) {
        String unlessWiped = "the disks of " + node + " still hold the cluster's secrets; unless you wipe them, ";
        String passwords = "change the BMC and mail passwords and the webhook secrets";
        return isCertifiedHere
                ? List.of(unlessWiped + "run 'drover certs replace-ca', and then " + passwords)
                : List.of(
                        "the cluster has no record of a certificate for " + node
                                + "; revoke it by its serial number: drover certs revoke SERIAL --force",
                        unlessWiped + passwords);
    }
}
