package io.drover.api.access;

import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.CreateLoginLinkRequest;
import io.drover.proto.v1.CreateLoginLinkResponse;
import io.drover.tls.AccessRole;
import io.drover.tls.CertificateSubject;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

/**
 * Decides who gets which link to this agent's page.
 *
 * @param address host:port at which browsers reach the page
 * @param isClosed whether the page has TLS and asks for a login, which it does not while a cluster is being closed
 */
public record LoginLinks(Logins logins, String address, boolean isClosed) {
    private static final Duration LIFETIME = Duration.ofMinutes(5);
    private static final Duration LIFETIME_MIN = Duration.ofSeconds(1);
    private static final Duration LIFETIME_MAX = Duration.ofHours(1);

    /**
     * Creates a link, and tells the audit of it.
     *
     * @throws IllegalArgumentException if the request is not valid
     * @throws RequestException if the caller may not have that link
     */
    CreateLoginLinkResponse create(
            CreateLoginLinkRequest request,
            CertificateSubject caller,
            X509Certificate askedWith,
            Consumer<String> audit) {
        Person person = person(request, caller);
        Duration lifetime = request.hasLifetime() ? Times.fromProto(request.getLifetime()) : LIFETIME;
        if (lifetime.compareTo(LIFETIME_MIN) < 0 || lifetime.compareTo(LIFETIME_MAX) > 0) {
            throw new IllegalArgumentException("the link's lifetime is out of range (expected: 1s to 1h)");
        }
        CreateLoginLinkResponse.Builder answer = CreateLoginLinkResponse.newBuilder();
        if (!isClosed) {
            return answer.setUrl("http://" + address + "/").build();
        } else if (request.getContext().getDryRun()) {
            return answer.build();
        }
        Instant expires = logins.now().plus(lifetime);
        // A browser sends nothing after the #, so neither a log nor a chat program's preview gets the secret.
        answer.setUrl("https://" + address + "/login#" + logins.link(person, askedWith, expires));
        audit.accept("a link is created with which " + person.name() + " can log in as " + person.role());
        return answer.setExpires(Times.toProto(expires)).build();
    }

    private static Person person(CreateLoginLinkRequest request, CertificateSubject caller) {
        boolean isAdministrator = caller.role().includes(AccessRole.ADMINISTRATOR);
        AccessRole most = isAdministrator ? AccessRole.ADMINISTRATOR : caller.role();
        Person person = Person.of(
                request.getName().isEmpty() ? caller.name() : request.getName(),
                request.getRole().isEmpty() ? most.toString() : request.getRole());
        if (!most.includes(person.role()) || (!isAdministrator && !person.name().equals(caller.name()))) {
            throw new RequestException(RequestError.of(
                    ErrorKind.REFUSED,
                    "no link is created",
                    caller.name() + " has the role " + caller.role()
                            + ", and gets links only in that name and up to that role",
                    "ask an administrator"));
        }
        return person;
    }
}
