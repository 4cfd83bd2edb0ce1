package io.drover.runtime.integrations;

import io.drover.api.ClusterAccess;
import io.drover.api.IntegrationCalls;
import io.drover.api.access.TlsProbe;
import io.drover.codec.IntegrationCodec;
import io.drover.config.AgentConfig;
import io.drover.config.IntegrationReader;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeHome;
import io.drover.model.node.NodeRecord;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.model.remedy.Remedy;
import io.drover.model.settings.Integration;
import io.drover.model.settings.IntegrationType;
import io.drover.model.settings.Integrations;
import io.drover.model.text.DurationText;
import io.drover.model.text.NameMatch;
import io.drover.model.text.NearMiss;
import io.drover.proto.v1.RemoveIntegrationRequest;
import io.drover.proto.v1.RemoveIntegrationResponse;
import io.drover.proto.v1.SetIntegrationRequest;
import io.drover.proto.v1.SetIntegrationResponse;
import io.drover.runtime.process.Workers;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;

/**
 * Tests and encrypts an integration outside the coordinator's loop, which then stores it like any setting. Thread-safe.
 *
 * @param config the coordinator's own agent.yaml
 */
public record IntegrationChanges(AgentConfig config, ClusterAccess cluster, IntegrationChecks checks, Workers workers)
        implements IntegrationCalls {
    private static final String UNCHANGED = "the settings are not changed";
    private static final Remedy LIST = Remedy.of("drover integration list");

    private interface Change<T> {
        T apply(ClusterView view) throws IOException, InterruptedException;
    }

    @Override
    public CompletionStage<SetIntegrationResponse> set(Request.Context context, SetIntegrationRequest request) {
        return onWorker(view -> request.hasRestored()
                ? restore(view, context, IntegrationCodec.fromProto(request.getRestored()))
                : change(view, context, request));
    }

    @Override
    public CompletionStage<RemoveIntegrationResponse> remove(
            Request.Context context, RemoveIntegrationRequest request) {
        return onWorker(view -> {
            IntegrationType type = IntegrationType.named(request.getType());
            Integrations all = view.settings().integrations();
            Integration found = NameMatch.of(
                            request.getName(),
                            all.stream()
                                    .filter(each -> each.type() == type)
                                    .map(Integration::name)
                                    .toList())
                    .flatMap(name -> all.find(type, name))
                    .orElseThrow(() -> missing(type, request.getName()));
            return RemoveIntegrationResponse.newBuilder()
                    .addAllEffects(submit(context, found.title() + " is removed", now -> now.without(found)))
                    .build();
        });
    }

    private SetIntegrationResponse change(ClusterView view, Request.Context context, SetIntegrationRequest request)
            throws IOException, InterruptedException {
        IntegrationDraft draft = draft(view, IntegrationType.named(request.getType()), request.getName());
        Optional<Integration> stored = view.settings().integrations().find(draft.type, draft.name);
        Optional<Integration> current = stored.filter(found -> draft.host.isSameHostAs(found.host()));
        boolean isOnlyTest = request.getValuesCount() + request.getSecretsCount() == 0;
        if (isOnlyTest && current.isEmpty()) {
            throw missing(draft.type, draft.name);
        }
        draft.change(request.getValuesMap(), request.getSecretsMap());
        current.ifPresent(before -> draft.inherit(before, checks.files()));
        draft.complete();
        requireSecured(view, draft.integration());
        SetIntegrationResponse found = test(draft, context.dryRun());
        boolean isTrusted = found.getFingerprint().isEmpty();
        if (!isTrusted && !context.dryRun()) {
            throw refused(
                    "the BMC's certificate is not trusted yet, so no password was sent",
                    "if the BMC shows the same SHA-256 fingerprint, add fingerprint=" + found.getFingerprint());
        } else if (!isTrusted || isOnlyTest) {
            return found;
        }
        SetIntegrationResponse.Builder answer = found.toBuilder();
        Integration next = draft.integration();
        if (!context.dryRun() && !draft.secrets.isEmpty()) {
            next = next.withEncryptedSecrets(checks.files().keys().encrypt(draft.secrets, next.binding()));
            checks.peers()
                    .spreadKeyOf(next)
                    .forEach(node ->
                            answer.addEffects(node + " will use it once it is reachable and runs this version"));
        }
        if (config.overrides(next)) {
            answer.addEffects(
                    "agent.yaml on " + config.node() + " has such an entry too, which takes precedence there");
        }
        answer.addAllEffects(store(context, stored, next));
        stored.ifPresent(before -> answer.addAllEffects(before.lostTo(draft.integration())));
        return answer.build();
    }

    private static IntegrationDraft draft(ClusterView view, IntegrationType type, String name) {
        if (type != IntegrationType.BMC) {
            return new IntegrationDraft(type, name.strip().toLowerCase(Locale.ROOT), NodeHome.UNKNOWN);
        }
        List<String> hosts = view.nodes().values().stream()
                .filter(node -> !node.record().witness())
                .map(node -> node.id().value())
                .toList();
        NodeRecord node = NameMatch.ofNode(name, hosts)
                .map(NodeId::new)
                .flatMap(view::node)
                .orElseThrow(() -> new IllegalArgumentException(
                        "the cluster has no host '" + name + "'" + NearMiss.hint(name, hosts)))
                .record();
        if (node.fencing() != FencingState.CLEAR) {
            throw refused(
                    node.id() + " is not up, so nothing can show that the BMC is its own", "try again when it is up");
        }
        return new IntegrationDraft(type, node.id().value(), node.home());
    }

    /** The service may still be down after a disaster. A BMC was tested before, or its password does not decrypt. */
    private SetIntegrationResponse restore(ClusterView view, Request.Context context, Integration restored)
            throws IOException {
        requireSecured(view, restored);
        IntegrationReader reader = checks.files().open(restored, Map.of()).reader();
        String name = switch (restored.type()) {
            case BMC -> new NodeId(restored.name()).value();
            case EMAIL, WEBHOOK -> reader.target().name();
            case DOMAIN -> reader.domain().name();
        };
        if (!name.equals(restored.name())) {
            throw new IllegalArgumentException("name: '" + restored.name() + "' (expected: " + name + ")");
        }
        return SetIntegrationResponse.newBuilder()
                .addAllEffects(store(context, Optional.empty(), restored))
                .build();
    }

    /** One open node is enough to let anybody in, because it forwards requests under its own certificate. */
    private void requireSecured(ClusterView view, Integration integration) {
        boolean isSecured =
                config.tls().filter(tls -> !tls.mode().acceptsPlain()).isPresent()
                        && TlsProbe.openNodes(view).isEmpty();
        if (!isSecured
                && (integration.type() != IntegrationType.EMAIL
                        || !integration.secretNames().isEmpty())) {
            throw refused(
                    "secrets and logins need a secured cluster, and this one accepts callers without a certificate",
                    "secure the cluster as SECURITY.md describes, or use agent.yaml");
        }
    }

    private SetIntegrationResponse test(IntegrationDraft draft, boolean isDryRun)
            throws IOException, InterruptedException {
        FutureTask<SetIntegrationResponse> test = new FutureTask<>(() -> checks.run(draft, isDryRun));
        workers.execute(test);
        try {
            return test.get(IntegrationChecks.LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new IOException(
                    "the test from " + config.node() + " got no answer within "
                            + DurationText.format(IntegrationChecks.LIMIT),
                    e);
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNull(e.getCause());
            if (cause instanceof RuntimeException mistake) {
                throw mistake;
            }
            throw new IOException("the test from " + config.node() + " failed: " + cause.getMessage(), e);
        } finally {
            test.cancel(true);
        }
    }

    private List<String> store(Request.Context context, Optional<Integration> before, Integration next) {
        return submit(context, next.title() + (before.isPresent() ? " is changed" : " is added"), all -> {
            Optional<Integration> now = all.find(next.type(), next.name());
            if (!now.equals(before) && !now.equals(Optional.of(next))) {
                throw new IllegalArgumentException(next.title() + " was changed meanwhile");
            }
            return all.with(next);
        });
    }

    private List<String> submit(Request.Context context, String what, UnaryOperator<Integrations> change) {
        return cluster.submit(new Request.Configure(
                        context,
                        settings -> settings.withIntegrations(change.apply(settings.integrations())),
                        what,
                        LIST))
                .toCompletableFuture()
                .join()
                .effects();
    }

    private <T> CompletionStage<T> onWorker(Change<T> change) {
        return cluster.withView(view -> view)
                .thenCompose(view -> workers.call(() -> {
                    try {
                        return change.apply(view);
                    } catch (IllegalArgumentException e) {
                        throw new RequestException(
                                RequestError.of(ErrorKind.USAGE, UNCHANGED, String.valueOf(e.getMessage())));
                    } catch (IOException e) {
                        throw refused(String.valueOf(e.getMessage()));
                    }
                }));
    }

    private static RequestException missing(IntegrationType type, String name) {
        return new RequestException(
                RequestError.of(ErrorKind.USAGE, UNCHANGED, type.word() + " " + name + " is not set up", LIST));
    }

    private static RequestException refused(String why, String... remedies) {
        return new RequestException(RequestError.of(ErrorKind.REFUSED, UNCHANGED, why, remedies));
    }
}
