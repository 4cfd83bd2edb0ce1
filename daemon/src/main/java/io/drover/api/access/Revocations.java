package io.drover.api.access;

import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.tls.AccessRole;
import io.drover.tls.CertificateLedger;
import io.drover.tls.CertificateLedger.Line;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** Decides which certificates a request revokes. */
final class Revocations {
    private static final String NOT_REVOKED = "nothing is revoked";

    /** The expiry of another authority's certificate is unknown, so its revocation is kept for good. */
    private static final Instant NEVER = Instant.parse("9999-12-31T00:00:00Z");

    private Revocations() {}

    /**
     * Returns the lines to add to the ledger.
     *
     * @param wanted a holder's name, or a serial number in any case, with or without colons
     * @param isRunning whether the node of this name is running
     * @throws RequestException unless forced, if nothing matches or a running node would be shut out
     */
    static List<Line> of(CertificateLedger ledger, String wanted, boolean isForced, Predicate<String> isRunning) {
        String serial = wanted.toLowerCase(Locale.ROOT).replace(":", "").replaceFirst("^0+", "");
        List<Line> found = ledger.lines().values().stream()
                .filter(line ->
                        line.name().equalsIgnoreCase(wanted) || line.serial().equals(serial))
                .toList();
        if (found.isEmpty() && isForced && serial.matches("[0-9a-f]{1,40}")) {
            return List.of(new Line(serial, true, NEVER, "unknown", "unknown"));
        } else if (found.isEmpty()) {
            throw new RequestException(RequestError.of(
                    ErrorKind.USAGE,
                    NOT_REVOKED,
                    "no certificate has the name or serial number '" + wanted + "'",
                    "drover certs list",
                    "for a certificate of your own PKI, give its serial number and --force"));
        }
        List<Line> valid = found.stream().filter(line -> !line.isRevoked()).toList();
        for (Line line : valid) {
            if (!isForced && isLatestOfNode(line, ledger) && isRunning.test(line.name())) {
                throw new RequestException(RequestError.of(
                        ErrorKind.REFUSED,
                        NOT_REVOKED,
                        "node " + line.name() + " uses certificate " + line.serial()
                                + ", and would lose its lease and its VMs",
                        "run 'drover certs renew' on that host, then revoke the old serial number",
                        "to shut the node out, add --force"));
            }
        }
        return valid.stream().map(Line::revoked).toList();
    }

    private static boolean isLatestOfNode(Line line, CertificateLedger ledger) {
        return line.role().equals(AccessRole.AGENT.toString())
                && ledger.lines().values().stream()
                        .filter(other -> !other.isRevoked()
                                && other.role().equals(line.role())
                                && other.name().equals(line.name()))
                        .noneMatch(other -> other.expires().isAfter(line.expires()));
    }
}
