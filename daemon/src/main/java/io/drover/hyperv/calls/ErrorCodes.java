package io.drover.hyperv.calls;

import static java.util.Map.entry;

import io.drover.hyperv.files.Win32Errors;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimResult;
import io.drover.hyperv.wsman.InstanceText;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.Finding;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Maps an HRESULT, MessageID, return value or protocol error to a problem. */
public final class ErrorCodes {
    /** Host messages contain the numeric HRESULT in every language. */
    private static final Pattern HRESULT = Pattern.compile("0x([89A-Fa-f][0-9A-Fa-f]{7})(?![0-9A-Fa-f])");

    /** The upper half of an HRESULT that holds a Win32 error code in its lower half. */
    private static final long WIN32_FAILURE = 0x8007;

    private static final int HEX = 16;

    /** The most characters that are shown of one error, and of all errors of a failure. */
    private static final int ENTRY_MAX = 600;

    private static final int EVIDENCE_MAX = 800;

    /** Most messages end with the GUID of the VM or a device in parentheses, which tells the reader nothing. */
    private static final Pattern IDENTIFIER =
            Pattern.compile(" ?\\([^()\\\\]{0,60}\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}\\)");

    private static final long INVALID_ARGUMENT = 0x80070057L;
    private static final long FILE_CORRUPT = 0x80070570L;
    private static final long GENERAL_DOTNET_ERROR = 0x80131500L;

    private static final Map<Long, HypervProblem> BY_HRESULT = Map.ofEntries(
            entry(0x8009030EL, HypervProblem.AUTH_DELEGATION),
            entry(0x8009030DL, HypervProblem.AUTH_DELEGATION),
            entry(0x80090322L, HypervProblem.AUTH_SPN),
            entry(0x80070005L, HypervProblem.ACCESS_DENIED),
            entry(0x80070569L, HypervProblem.HOST_POLICY),
            entry(0x80070534L, HypervProblem.HOST_POLICY),
            entry(0x8007274CL, HypervProblem.NETWORK),
            entry(0x8007274DL, HypervProblem.NETWORK),
            entry(0x80072746L, HypervProblem.NETWORK),
            entry(0x8007271DL, HypervProblem.NETWORK),
            entry(0x8007000EL, HypervProblem.NO_RESOURCES),
            entry(0x800705AAL, HypervProblem.NO_RESOURCES),
            entry(0x800705B4L, HypervProblem.TIMEOUT),
            entry(0xC03A000DL, HypervProblem.STORAGE), // a parent disk is not found
            entry(0xC03A0014L, HypervProblem.ATTACHMENT),
            entry(0xC000A002L, HypervProblem.KEY_MISSING),
            entry(0xC0370027L, HypervProblem.SAVED_STATE),
            entry(0x8007051FL, HypervProblem.STORAGE), // no domain controller for the login to the share
            entry(0x80048054L, HypervProblem.STORAGE),
            entry(0x80070002L, HypervProblem.STORAGE),
            entry(0x80070003L, HypervProblem.STORAGE),
            entry(0x80070020L, HypervProblem.STORAGE_LOCKED),
            entry(0x80070021L, HypervProblem.STORAGE_LOCKED),
            entry(0x800700AAL, HypervProblem.STORAGE_LOCKED),
            entry(0x80070032L, HypervProblem.UNSUPPORTED),
            entry(0x80070050L, HypervProblem.ALREADY_THERE),
            entry(0x8004100EL, HypervProblem.NOT_HYPERV),
            entry(0x800706BAL, HypervProblem.UNREACHABLE),
            entry(0x80041002L, HypervProblem.NOT_FOUND));

    private static final Map<String, HypervProblem> BY_MESSAGE = Map.of(
            "33012", HypervProblem.INCOMPATIBLE_SWITCH,
            "40004", HypervProblem.SAVED_STATE,
            "40010", HypervProblem.STORAGE,
            "20413", HypervProblem.STORAGE,
            "20417", HypervProblem.LONG_BLACKOUT,
            "10698", HypervProblem.INCOMPATIBLE_VERSION,
            "16430", HypervProblem.ALREADY_THERE);

    /** Events of a Windows cluster. A standalone host may never give them, so moves also check these causes directly. */
    private static final Map<String, HypervProblem> BY_EVENT_OF_MOVE =
            Map.of("21501", HypervProblem.BUSY_RETRY, "21502", HypervProblem.INCOMPATIBLE_CPU);

    private static final long LEAST_CODE = 32768;

    private static final Map<Long, HypervProblem> BY_RETURN = Map.ofEntries(
            entry(1L, HypervProblem.UNSUPPORTED),
            entry(3L, HypervProblem.TIMEOUT),
            entry(4L, HypervProblem.INVALID_CALL),
            entry(5L, HypervProblem.INVALID_STATE),
            entry(32769L, HypervProblem.ACCESS_DENIED),
            entry(32770L, HypervProblem.UNSUPPORTED),
            entry(32772L, HypervProblem.TIMEOUT),
            entry(32773L, HypervProblem.INVALID_CALL),
            entry(32774L, HypervProblem.INVALID_STATE),
            entry(32775L, HypervProblem.INVALID_STATE),
            entry(32776L, HypervProblem.INVALID_CALL),
            entry(32777L, HypervProblem.NOT_FOUND),
            entry(32778L, HypervProblem.NO_RESOURCES),
            entry(32779L, HypervProblem.STORAGE_LOCKED),
            entry(32784L, HypervProblem.INCOMPATIBLE_CPU));

    /** Failures that guarantee the call had no effect. */
    private static final Set<CimException.Kind> REFUSALS = EnumSet.of(
            CimException.Kind.NOT_FOUND,
            CimException.Kind.ACCESS_DENIED,
            CimException.Kind.INVALID_SELECTORS,
            CimException.Kind.SCHEMA_VALIDATION,
            CimException.Kind.INVALID_NAMESPACE);

    private ErrorCodes() {}

    /**
     * An Msvm_Error from a host.
     *
     * @param messageId the message or event ID; empty if the host gave none
     * @param text in the host's language, for display only
     */
    public record HostError(String messageId, String text) {
        /** Parses the result of GetErrorEx. Unparsable texts are kept as evidence. */
        public static List<HostError> parse(List<String> instances) {
            List<HostError> all = new ArrayList<>();
            for (String each : instances) {
                try {
                    var error = InstanceText.parse(each).instance(CimNamespace.VIRTUALIZATION);
                    all.add(new HostError(
                            error.text("MessageID").orElse(""),
                            error.text("Message").orElse("")));
                } catch (CimException | IllegalArgumentException e) {
                    all.add(new HostError("", each));
                }
            }
            return all;
        }

        Stream<Long> hresults() {
            return HRESULT.matcher(text).results().map(code -> Long.parseLong(code.group(1), HEX));
        }

        private Optional<HypervProblem> byHresult() {
            return hresults().map(BY_HRESULT::get).filter(Objects::nonNull).findFirst();
        }

        private Optional<HypervProblem> byFileError() {
            return hresults().flatMap(code -> ofFileError(code).stream()).findFirst();
        }

        /** These codes have many causes, so any other says more. Event logs and files have the same names in every language. */
        private Optional<HypervProblem> byGeneralError() {
            List<Long> codes = hresults().toList();
            if (codes.contains(GENERAL_DOTNET_ERROR)
                    || (codes.contains(INVALID_ARGUMENT) && mentions("HostGuardianService"))) {
                return Optional.of(HypervProblem.KEY_MISSING);
            }
            return Optional.of(HypervProblem.ATTACHMENT).filter(_ -> codes.contains(FILE_CORRUPT) && mentions(".iso"));
        }

        /** Returns whether the text contains a name or path, in any case. */
        public boolean mentions(String name) {
            return text.toLowerCase(Locale.ROOT).contains(name.toLowerCase(Locale.ROOT));
        }

        /** Returns whether it has no code of a cause, so that it may only say that the operation has failed. */
        public boolean isGeneral() {
            return hresults().findAny().isEmpty()
                    && byMessage(this).isEmpty()
                    && byCodeOfJob(this).isEmpty();
        }

        /** A migration event with an unknown HRESULT says nothing about the cause. */
        private Optional<HypervProblem> byEventOfMove() {
            return HRESULT.matcher(text).find()
                    ? Optional.empty()
                    : Optional.ofNullable(BY_EVENT_OF_MOVE.get(messageId));
        }
    }

    /** Returns the problem for the most specific known code, using a warning only as a last resort. */
    public static HypervProblem of(List<HostError> errors) {
        return last(errors, HostError::byHresult)
                .or(() -> last(errors, HostError::byFileError))
                .or(() -> last(errors, each -> byMessage(each).filter(known -> known != HypervProblem.LONG_BLACKOUT)))
                .or(() -> last(errors, HostError::byGeneralError))
                .or(() -> last(errors, HostError::byEventOfMove))
                .or(() -> last(errors, ErrorCodes::byMessage))
                .or(() -> last(errors, ErrorCodes::byCodeOfJob))
                .orElse(HypervProblem.UNKNOWN);
    }

    /** Hyper-V passes the errors of its own file operations on as HRESULTs. */
    private static Optional<HypervProblem> ofFileError(long hresult) {
        if (hresult >>> Short.SIZE != WIN32_FAILURE) {
            return Optional.empty();
        }
        return switch (Win32Errors.kindOf(Short.toUnsignedInt((short) hresult))) {
            case FULL -> Optional.of(HypervProblem.STORAGE_FULL);
            case SLOW -> Optional.of(HypervProblem.STORAGE_SLOW);
            case UNREACHABLE -> Optional.of(HypervProblem.SHARE_UNREACHABLE);
            case DENIED -> Optional.of(HypervProblem.ACCESS_DENIED);
            case LOCKED -> Optional.of(HypervProblem.STORAGE_LOCKED);
            case OTHER_VOLUME, EXISTS, UNKNOWN -> Optional.empty();
        };
    }

    /** Hyper-V lists the operation first, then perhaps a device, and the cause last. */
    private static Optional<HypervProblem> last(
            List<HostError> errors, Function<HostError, Optional<HypervProblem>> how) {
        return errors.stream().flatMap(each -> how.apply(each).stream()).reduce((earlier, later) -> later);
    }

    /** A job's ErrorCode may be a method return value. Small values are ambiguous and are ignored. */
    private static Optional<HypervProblem> byCodeOfJob(HostError error) {
        return BY_RETURN.entrySet().stream()
                .filter(each -> each.getKey() >= LEAST_CODE
                        && error.messageId().equals(each.getKey().toString()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    private static Optional<HypervProblem> byMessage(HostError error) {
        return Optional.ofNullable(BY_MESSAGE.get(error.messageId()));
    }

    /**
     * Returns whether the failed action may have taken effect or still may: there was no response, or it has not
     * finished. Only checking the host can tell.
     */
    public static boolean isUndecided(HypervisorException failure) {
        boolean isLost = failure.getCause() instanceof CimException call && !REFUSALS.contains(call.kind());
        return isLost || failure.getCause() instanceof TimeoutException;
    }

    /** Maps a method's return value to a problem. */
    public static HypervProblem ofReturn(long value) {
        return BY_RETURN.getOrDefault(value, HypervProblem.UNKNOWN);
    }

    /** Maps a call that produced no result to a problem. */
    public static HypervProblem of(CimException failure) {
        if (failure.wmiCode().isPresent()) {
            HypervProblem known = BY_HRESULT.get(failure.wmiCode().getAsLong());
            if (known != null) {
                return known;
            }
        }
        return switch (failure.kind()) {
            case ACCESS_DENIED,
                    UNAUTHORIZED,
                    LOGIN_NOT_OFFERED,
                    KERBEROS_NO_CREDENTIALS,
                    KERBEROS_WRONG_KEY,
                    KERBEROS_TICKET_EXPIRED,
                    KERBEROS_CLOCK_SKEW,
                    KERBEROS_OTHER -> HypervProblem.ACCESS_DENIED;
            case KERBEROS_WRONG_SERVICE -> HypervProblem.AUTH_SPN;
            case INVALID_SELECTORS, SCHEMA_VALIDATION, PROTOCOL, ENCODING_LIMIT -> HypervProblem.INVALID_CALL;
            case TIMED_OUT -> HypervProblem.TIMEOUT;
            case NOT_FOUND -> HypervProblem.NOT_FOUND;
            case INVALID_NAMESPACE -> HypervProblem.NOT_HYPERV;
            case QUOTA_LIMIT,
                    ENUMERATION_EXPIRED,
                    INTERNAL_ERROR,
                    TRANSPORT,
                    TLS,
                    BUSY,
                    CANCELLED,
                    KERBEROS_KDC_UNREACHABLE -> HypervProblem.UNREACHABLE;
        };
    }

    public static HypervisorException exception(String what, HypervProblem problem, String evidence) {
        return new HypervisorException(
                problem.kind(),
                what + ": " + text(problem, evidence),
                problem.remedy(),
                new HostRefusal(problem, List.of()));
    }

    private static String text(HypervProblem problem, String evidence) {
        return problem.cause()
                + (evidence.isBlank() ? "" : "; the host says: " + shortened(evidence.strip(), EVIDENCE_MAX));
    }

    private static String shortened(String text, int most) {
        return text.length() > most ? text.substring(0, most) + "..." : text;
    }

    /** Returns the host's messages on one line, with the specific ones first. */
    public static String evidence(List<HostError> errors) {
        List<HostError> lines = new ArrayList<>();
        // A job's ErrorDescription has all entries in one text.
        errors.forEach(error ->
                error.text().lines().forEach(line -> lines.add(new HostError(error.messageId(), line))));
        Collections.reverse(lines);
        return lines.stream()
                .sorted(Comparator.comparing(HostError::isGeneral))
                .map(line ->
                        shortened(IDENTIFIER.matcher(line.text()).replaceAll("").strip(), ENTRY_MAX))
                .filter(text -> !text.isEmpty())
                .distinct()
                .collect(Collectors.joining(" "));
    }

    /** Leaves out the leading entries that only introduce the causes. If no entry has a code, the result is empty. */
    public static List<HostError> causes(List<HostError> errors) {
        return errors.stream().dropWhile(HostError::isGeneral).toList();
    }

    /** Creates an objection to a move from a problem that a host reported. */
    public static Finding<String> objection(HypervProblem problem, String evidence) {
        return Finding.of(problem.name(), effect(problem), text(problem, evidence), problem.remedy());
    }

    /**
     * Creates an objection to a move from a problem that Drover found itself.
     *
     * @param figures may be empty
     */
    public static Finding<String> finding(HypervProblem problem, String figures) {
        String text = problem.cause() + (figures.isEmpty() ? "" : ": " + figures);
        return Finding.of(problem.name(), effect(problem), text, problem.remedy());
    }

    /** A temporarily busy host is no reason not to try. */
    private static Finding.Effect effect(HypervProblem problem) {
        return problem == HypervProblem.BUSY_RETRY ? Finding.Effect.WARNS : Finding.Effect.DEFEATS;
    }

    /** Creates a warning from a host's message about a move it would accept. */
    public static Finding<String> remark(HostError error) {
        HypervProblem problem = of(List.of(error));
        return Finding.warning(problem.name(), text(problem, error.text()), problem.remedy());
    }

    public static HypervisorException exception(String what, List<HostError> errors) {
        return exception(what, of(errors), errors);
    }

    /** Creates the exception for errors whose problem has been found by other means. */
    public static HypervisorException exception(String what, HypervProblem problem, List<HostError> errors) {
        return new HypervisorException(
                problem.kind(),
                what + ": " + text(problem, evidence(errors)),
                problem.remedy(),
                new HostRefusal(problem, errors));
    }

    /** Creates the exception for a call whose return value indicates failure. */
    public static HypervisorException exception(String what, CimResult result) {
        return exception(what, ofReturn(result.returnValue()), "return value " + result.returnValue());
    }

    public static HypervisorException exception(String what, CimException failure) {
        HypervProblem problem = of(failure);
        return new HypervisorException(
                problem.kind(),
                what + ": " + failure.getMessage(),
                failure.remedy().orElse(problem.remedy()),
                failure);
    }
}
