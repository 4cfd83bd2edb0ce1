package io.drover.runtime.hostsetup;

import com.google.common.base.Throwables;
import com.google.common.collect.Comparators;
import io.drover.cli.command.HostLogin;
import io.drover.config.HypervisorConfig.Hyperv;
import io.drover.config.HypervisorConfig.Hyperv.Login;
import io.drover.config.WinRmAddress;
import io.drover.hyperv.calls.HypervConnection;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimException.Kind;
import io.drover.hyperv.wsman.CimSession;
import io.drover.hypervisor.HypervisorException;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import io.drover.tls.ServerTrust;
import java.net.URI;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds where each host takes the login of one command. It asks the ports without credentials, and then tries a password
 * on one host at a time until one takes it, so that a typo costs the account a single failed login. Thread-safe.
 */
final class WinRmAccess {
    private static final Duration ANSWER_WAIT = Duration.ofSeconds(10);
    private static final Duration LOGIN_WAIT = Duration.ofSeconds(30);

    private final HostLogin login;
    private final Deadline end;
    private final Object passwordTurn = new Object();
    private volatile boolean isPasswordRight;

    /** What the other hosts get, if the password may have been refused before any took it. Guarded by {@link #passwordTurn}. */
    private Optional<CimException> refusal = Optional.empty();

    private volatile String lastScheme = "";

    /** Takes the time for all hosts together. */
    WinRmAccess(HostLogin login, Duration limit) {
        this.login = login;
        this.end = MonotonicClock.SYSTEM.in(limit);
    }

    /**
     * Returns the addresses that a person's text may mean, in the order to try them. Sends nothing.
     *
     * @throws IllegalArgumentException if it is no address, or the login cannot be used with it
     */
    List<URI> addresses(String given) {
        List<URI> all = WinRmAddress.meanings(given, login.meansHttps());
        boolean isForTests = given.startsWith("http://") && WinRmAddress.isLoopback(all.getFirst());
        List<URI> usable =
                all.stream().filter(each -> isForTests || !needsWindows(each)).toList();
        if (usable.isEmpty()) {
            throw new IllegalArgumentException("'" + given + "' has no HTTPS, and only Windows can log in there with a"
                    + " password (expected: kinit, --keytab, or https://)");
        }
        // Those who have scheduled a command for Basic keep their way.
        return login.login() instanceof Login.Account account && account.isStored() ? usable.reversed() : usable;
    }

    /** Throws {@link IllegalArgumentException} if a file of the login is unusable, or Kerberos is given no name. */
    void checkOptions(List<URI> addresses) {
        try {
            HypervConnection.open(at(addresses.getFirst())).close();
        } catch (HypervisorException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private boolean needsWindows(URI address) {
        return address.getScheme().equals("http")
                && login.login() instanceof Login.Account
                && !HypervConnection.isOnWindows();
    }

    /** Returns the addresses of a host that another has named: that one's, beginning with the kind that has worked. */
    List<URI> following(List<URI> ofOther, String host) {
        String scheme = lastScheme;
        return ofOther.stream()
                .map(each -> each.getScheme() + "://" + host + ":" + each.getPort())
                .flatMap(each -> addresses(each).stream())
                .sorted(Comparator.comparing(each -> !each.getScheme().equals(scheme)))
                .toList();
    }

    /**
     * Returns the settings for the first of a host's addresses that offers the login.
     *
     * @throws CimException if none does, or the password is wrong
     */
    Hyperv reach(List<URI> addresses) {
        // The domain counts a wrong key as a wrong password.
        boolean hasPassword = login.login() instanceof Login.Account || login.login() instanceof Login.Keytab;
        Hyperv host = addresses.size() == 1 && !hasPassword ? at(addresses.getFirst()) : choose(addresses);
        if (hasPassword) {
            tryPassword(host);
        }
        lastScheme = host.address().getScheme();
        return host;
    }

    private Hyperv at(URI address) {
        return HostList.at(address, login.login(), login.trustedCertificates());
    }

    private Hyperv choose(List<URI> addresses) {
        Map<URI, CimException> failures = new LinkedHashMap<>();
        for (URI address : addresses) {
            Duration within = atMost(ANSWER_WAIT);
            try {
                HypervConnection.requireLoginOffered(at(address), within);
                return at(address);
            } catch (CimException e) {
                if (Throwables.getRootCause(e) instanceof UnresolvedAddressException) {
                    // No other port can do better.
                    throw e;
                }
                failures.put(address, e);
            }
        }
        var _ = atMost(ANSWER_WAIT);
        // A port that has answered says more than one that has not.
        throw failures.values().stream()
                .filter(each -> each.kind() != Kind.TRANSPORT)
                .findFirst()
                .orElseGet(() -> unreachable(failures));
    }

    private CimException unreachable(Map<URI, CimException> failures) {
        Map<String, String> portsByReason = new LinkedHashMap<>();
        failures.forEach((address, failure) -> portsByReason.merge(
                ServerTrust.explain(Objects.requireNonNullElse(failure.getCause(), failure)),
                "port " + address.getPort(),
                (one, other) -> one + " and " + other));
        String text = portsByReason.entrySet().stream()
                .map(each -> each.getKey() + " (" + each.getValue() + ")")
                .collect(Collectors.joining(", "));
        boolean isHttpSkipped = login.login() instanceof Login.Account
                && !HypervConnection.isOnWindows()
                && !login.meansHttps()
                && failures.keySet().stream().allMatch(each -> each.getPort() == WinRmAddress.HTTPS_PORT);
        return CimException.of(
                        Kind.TRANSPORT,
                        text
                                + (isHttpSkipped
                                        ? "; on port 5985 only Windows can use a password, so use kinit here"
                                        : ""))
                .build();
    }

    private void tryPassword(Hyperv host) {
        synchronized (passwordTurn) {
            if (refusal.isPresent()) {
                throw refusal.get();
            } else if (!isPasswordRight) {
                Duration within = atMost(LOGIN_WAIT);
                try {
                    logIn(host, within);
                    isPasswordRight = true;
                    return;
                } catch (CimException e) {
                    if (mayCountAsWrong(e.kind())) {
                        refusal = Optional.of(CimException.of(
                                        e.kind(),
                                        "it was not tried here, because the login to "
                                                + host.address().getHost()
                                                + (e.kind() == Kind.TIMED_OUT ? " got no answer" : " was refused"))
                                .build());
                    }
                    throw e;
                }
            }
        }
        // In a workgroup, each host has a password of its own.
        logIn(host, atMost(LOGIN_WAIT));
    }

    /**
     * Returns whether the domain may have counted a failed login. Windows does not always say why a password's login has
     * failed, and a login without an answer may have been refused. A key is judged before any host is asked.
     */
    private boolean mayCountAsWrong(Kind failure) {
        return login.login() instanceof Login.Keytab
                ? failure == Kind.KERBEROS_WRONG_KEY
                : failure == Kind.UNAUTHORIZED || failure == Kind.TIMED_OUT || failure == Kind.KERBEROS_OTHER;
    }

    private void logIn(Hyperv host, Duration within) {
        try (CimSession session = HypervConnection.open(host)) {
            session.identify(within);
        }
    }

    /** Returns the wait, or less if the limit is near. Throws {@link CimException} once that is over. */
    private Duration atMost(Duration wait) {
        Duration left = end.remaining();
        if (!left.isPositive()) {
            throw CimException.of(Kind.TIMED_OUT, "no answer within the time limit")
                    .build();
        }
        return Comparators.min(left, wait);
    }
}
