package io.drover.api.access;

import io.drover.api.ProblemTrailer;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RefusalCode;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.AccessServiceGrpc;
import io.drover.proto.v1.AdvanceAuthorityRequest;
import io.drover.proto.v1.AdvanceAuthorityResponse;
import io.drover.proto.v1.CertificateStatus;
import io.drover.proto.v1.CreateJoinTokenRequest;
import io.drover.proto.v1.CreateJoinTokenResponse;
import io.drover.proto.v1.CreateLoginLinkRequest;
import io.drover.proto.v1.CreateLoginLinkResponse;
import io.drover.proto.v1.EndLoginsRequest;
import io.drover.proto.v1.EndLoginsResponse;
import io.drover.proto.v1.ExchangeLedgerRequest;
import io.drover.proto.v1.ExchangeLedgerResponse;
import io.drover.proto.v1.IssueCertificateRequest;
import io.drover.proto.v1.IssueCertificateResponse;
import io.drover.proto.v1.JoinRequest;
import io.drover.proto.v1.JoinResponse;
import io.drover.proto.v1.ListCertificatesRequest;
import io.drover.proto.v1.ListCertificatesResponse;
import io.drover.proto.v1.ListLoginsRequest;
import io.drover.proto.v1.ListLoginsResponse;
import io.drover.proto.v1.LoginStatus;
import io.drover.proto.v1.RenewCertificateRequest;
import io.drover.proto.v1.RenewCertificateResponse;
import io.drover.proto.v1.ReplaceAuthorityRequest;
import io.drover.proto.v1.ReplaceAuthorityResponse;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.RevokeCertificateRequest;
import io.drover.proto.v1.RevokeCertificateResponse;
import io.drover.tls.CertificateAuthority;
import io.drover.tls.CertificateLedger;
import io.drover.tls.CertificateLedger.Line;
import io.drover.tls.CertificateSubject;
import io.drover.tls.CertifiedKey;
import io.drover.tls.NodeCertificates;
import io.drover.tls.TlsKeys;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Issues, lists and revokes certificates and logins, and admits new hosts. Must be served behind {@link Authorization}.
 * Thread-safe.
 */
public final class AccessServer extends AccessServiceGrpc.AccessServiceImplBase {
    private static final Duration LIFETIME_MIN = Duration.ofMinutes(1);
    private static final Duration LIFETIME_MAX = CertificateAuthority.LIFETIME.multipliedBy(10);

    private final NodeCertificates certificates;
    private final TlsKeys keys;
    private final LedgerExchange exchange;
    private final Invitations invitations;
    private final Logins logins;
    private final LoginLinks links;
    private final AuthorityReplacement replacement;
    private final Predicate<String> isRunning;
    private final Consumer<Reason> events;

    /** Takes, beside its parts, the test for whether the node of a name is running. */
    public AccessServer(
            NodeCertificates certificates,
            LedgerExchange exchange,
            Invitations invitations,
            Logins logins,
            LoginLinks links,
            AuthorityReplacement replacement,
            Predicate<String> isRunning,
            Consumer<Reason> events) {
        this.certificates = certificates;
        this.keys = certificates.keys();
        this.exchange = exchange;
        this.invitations = invitations;
        this.logins = logins;
        this.links = links;
        this.replacement = replacement;
        this.isRunning = isRunning;
        this.events = events;
    }

    @Override
    public void issueCertificate(IssueCertificateRequest request, StreamObserver<IssueCertificateResponse> out) {
        answer(out, () -> {
            requireAuthority();
            requireNoReplacement("no credentials are issued");
            Person holder = Person.of(request.getName(), request.getRole());
            Duration lifetime =
                    request.hasLifetime() ? Times.fromProto(request.getLifetime()) : CertificateAuthority.LIFETIME;
            require(
                    lifetime.compareTo(LIFETIME_MIN) >= 0 && lifetime.compareTo(LIFETIME_MAX) <= 0,
                    "the lifetime is out of range (expected: 1m to 3650d)");
            require(
                    keys.ledger().lines().size() < CertificateLedger.LINES_MAX,
                    "the cluster has reached its limit of " + CertificateLedger.LINES_MAX + " certificates");
            if (request.getContext().getDryRun()) {
                return IssueCertificateResponse.getDefaultInstance();
            }
            CertificateSubject subject = new CertificateSubject(
                    holder.name(), holder.role(), keys.subject().cluster());
            CertifiedKey issued = certificates.issue(subject, lifetime);
            Line line = Line.of(issued.certificate(), subject);
            audit(request.getContext(), describe(line) + " is issued");
            exchange.run();
            return IssueCertificateResponse.newBuilder()
                    .setCertificate(toProto(line))
                    .setCredentials(issued.toPem())
                    .build();
        });
    }

    @Override
    public void listCertificates(ListCertificatesRequest request, StreamObserver<ListCertificatesResponse> out) {
        answer(out, () -> {
            exchange.run();
            return ListCertificatesResponse.newBuilder()
                    .addAllCertificates(keys.ledger().lines().values().stream()
                            .filter(line -> line.loginRole().isEmpty())
                            .sorted(Comparator.comparing(Line::name).thenComparing(Line::expires))
                            .map(AccessServer::toProto)
                            .toList())
                    .build();
        });
    }

    @Override
    public void revokeCertificate(RevokeCertificateRequest request, StreamObserver<RevokeCertificateResponse> out) {
        answer(out, () -> {
            exchange.run();
            List<Line> lines = Revocations.of(keys.ledger(), request.getCertificate(), request.getForce(), isRunning);
            CertificateLedger after = keys.ledger().with(lines);
            List<Line> ofHolders = logins.all().stream()
                    .filter(login -> after.hasEnded(login)
                            || lines.stream().anyMatch(line -> line.name().equalsIgnoreCase(login.name())))
                    .toList();
            return RevokeCertificateResponse.newBuilder()
                    .addAllEffects(revoke(
                            request.getContext(),
                            Stream.concat(lines.stream(), ofHolders.stream()).toList(),
                            List.of()))
                    .build();
        });
    }

    /** Returns the effects. A lock-out also ends the links that only other hosts know of. */
    private List<String> revoke(RequestContext context, List<Line> lines, List<Line> lockOuts) throws IOException {
        List<String> effects = lines.stream()
                .map(line -> line.loginRole().isPresent()
                        ? line.name() + " is logged out of the web UI"
                        : describe(line) + " is revoked")
                .distinct()
                .collect(Collectors.toCollection(ArrayList::new));
        if (lines.isEmpty()) {
            lockOuts.forEach(line ->
                    effects.add(line.name() + " is not logged in; any unopened links in that name are withdrawn"));
        }
        if (!context.getDryRun()) {
            certificates.merge(Stream.concat(lines.stream().map(Line::revoked), lockOuts.stream())
                    .toList());
            effects.forEach(effect -> audit(context, effect));
            if (!exchange.run()) {
                effects.add("only " + keys.subject().name()
                        + " has this change so far; repeat the command on another node");
            }
        }
        return effects;
    }

    @Override
    public void createLoginLink(CreateLoginLinkRequest request, StreamObserver<CreateLoginLinkResponse> out) {
        answer(out, () -> {
            // An earlier revocation that arrived after the link was made would end it.
            exchange.run();
            return links.create(
                    request,
                    Authorization.CALLER.get().orElseThrow(),
                    Authorization.CERTIFICATE.get().orElseThrow(),
                    what -> audit(request.getContext(), what));
        });
    }

    @Override
    public void listLogins(ListLoginsRequest request, StreamObserver<ListLoginsResponse> out) {
        answer(out, () -> {
            exchange.run();
            ListLoginsResponse.Builder answer = ListLoginsResponse.newBuilder();
            logins.all()
                    .forEach(line -> answer.addLogins(LoginStatus.newBuilder()
                            .setName(line.name())
                            .setRole(Logins.personOf(line).role().toString())
                            .setExpires(Times.toProto(line.expires()))));
            return answer.build();
        });
    }

    @Override
    public void endLogins(EndLoginsRequest request, StreamObserver<EndLoginsResponse> out) {
        answer(out, () -> {
            exchange.run();
            List<Line> lines = logins.all().stream()
                    .filter(line -> line.name().equalsIgnoreCase(request.getName()))
                    .toList();
            String name = lines.isEmpty()
                    ? Person.checkedName(request.getName())
                    : lines.get(0).name();
            return EndLoginsResponse.newBuilder()
                    .addAllEffects(revoke(request.getContext(), lines, List.of(Line.lockingOut(name, logins.now()))))
                    .build();
        });
    }

    @Override
    public void renewCertificate(RenewCertificateRequest request, StreamObserver<RenewCertificateResponse> out) {
        answer(out, () -> {
            requireAuthority();
            String effect = describe(Line.of(keys.identity().certificate(), keys.subject()))
                    + " is replaced, and stays valid until it expires or is revoked";
            if (!request.getContext().getDryRun()) {
                certificates.renew();
                audit(request.getContext(), effect);
                exchange.run();
            }
            return RenewCertificateResponse.newBuilder().addEffects(effect).build();
        });
    }

    @Override
    public void replaceAuthority(ReplaceAuthorityRequest request, StreamObserver<ReplaceAuthorityResponse> out) {
        answer(out, () -> {
            requireAuthority();
            exchange.run();
            return replacement.replace(request, Authorization.CERTIFICATE.get().orElseThrow());
        });
    }

    @Override
    public void advanceAuthority(AdvanceAuthorityRequest request, StreamObserver<AdvanceAuthorityResponse> out) {
        answer(out, () -> {
            requireAuthority();
            return replacement.advance(request, what -> audit(request.getContext(), what));
        });
    }

    @Override
    public void createJoinToken(CreateJoinTokenRequest request, StreamObserver<CreateJoinTokenResponse> out) {
        answer(out, () -> {
            requireAuthority();
            NodeId node = new NodeId(request.getNode());
            require(
                    !isRunning.test(node.value()),
                    "a node named " + node + " is running (expected: the name of a new node)");
            CreateJoinTokenResponse answer = invitations.create(
                    node, request, keys, Authorization.CERTIFICATE.get().orElseThrow());
            if (!request.getContext().getDryRun()) {
                audit(request.getContext(), "a join token for " + node + " is created");
            }
            return answer;
        });
    }

    @Override
    public void join(JoinRequest request, StreamObserver<JoinResponse> out) {
        answer(out, () -> {
            // A returning node may be needed for the quorum without which the replacement cannot end.
            if (request.getReturningNode().isEmpty()) {
                requireNoReplacement("no new host can join");
            }
            JoinResponse.Builder answer = invitations.redeem(request);
            certificates
                    .nextAuthority()
                    .ifPresent(next -> answer.setNextAuthority(next.root().toPem()));
            events.accept(Reason.of(Severity.INFO, EventKind.ACCESS, answer.getNode(), "has used its join token"));
            certificates.merge(
                    keys.ledger().readmitting(answer.getNode()).stream().toList());
            return answer.setCluster(keys.subject().cluster())
                    .setAuthority(certificates.authority().root().toPem())
                    .setLedger(keys.ledger().format())
                    .build();
        });
    }

    @Override
    public void exchangeLedger(ExchangeLedgerRequest request, StreamObserver<ExchangeLedgerResponse> out) {
        answer(out, () -> exchange.answer(request));
    }

    private void requireNoReplacement(String otherwise) throws IOException {
        if (certificates.nextAuthority().isPresent()) {
            throw new RequestException(RequestError.of(
                    ErrorKind.REFUSED,
                    otherwise,
                    "the cluster's CA is being replaced",
                    "finish that first: drover certs replace-ca"));
        }
    }

    private void requireAuthority() {
        if (!certificates.hasAuthority()) {
            throw new RequestException(RequestError.of(
                            ErrorKind.REFUSED,
                            "this cluster issues no certificates",
                            "they come from your own PKI",
                            "have your PKI issue one for CN=NAME,OU=ROLE,O="
                                    + keys.subject().cluster())
                    .coded(RefusalCode.EXTERNAL_PKI));
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    private void audit(RequestContext context, String what) {
        String reason = context.getReason().isBlank() ? "" : ": " + context.getReason();
        events.accept(Reason.of(Severity.INFO, EventKind.ACCESS, keys.subject().name(), what + reason)
                .by(context.getActor()));
    }

    private static String describe(Line line) {
        return "certificate " + line.serial() + " of " + line.name() + " (" + line.role() + ")";
    }

    static CertificateStatus toProto(Line line) {
        return CertificateStatus.newBuilder()
                .setSerial(line.serial())
                .setName(line.name())
                .setRole(line.role())
                .setExpires(Times.toProto(line.expires()))
                .setRevoked(line.isRevoked())
                .build();
    }

    private static <R> void answer(StreamObserver<R> out, Callable<R> work) {
        try {
            out.onNext(work.call());
            out.onCompleted();
        } catch (IllegalArgumentException e) {
            out.onError(ProblemTrailer.toStatus(
                    RequestError.of(ErrorKind.USAGE, "the request is not accepted", String.valueOf(e.getMessage()))));
        } catch (Exception e) {
            out.onError(ProblemTrailer.toStatus(e));
        }
    }
}
