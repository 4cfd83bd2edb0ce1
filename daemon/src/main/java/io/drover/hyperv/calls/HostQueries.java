package io.drover.hyperv.calls;

import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimException.Kind;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hyperv.wsman.CimSession;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs queries on a host that may lack optional classes and properties. WMI rejects a whole query for one unknown
 * property, so the query is repeated without the optional ones that the host rejects. Blocks; thread-safe.
 */
final class HostQueries {
    /** How long a rejected property is left out. The rejection may have been temporary. */
    private static final Duration RECHECK = Duration.ofMinutes(10);

    private static final Set<Kind> RETRIED = Set.of(Kind.ENUMERATION_EXPIRED, Kind.TRANSPORT, Kind.INTERNAL_ERROR);
    private static final Set<Kind> UNKNOWN_NAME = Set.of(Kind.INVALID_NAMESPACE, Kind.NOT_FOUND);
    private static final Set<Kind> PROVIDER_FAILURES =
            Set.of(Kind.ACCESS_DENIED, Kind.INTERNAL_ERROR, Kind.PROTOCOL, Kind.ENCODING_LIMIT);

    private final CimSession session;
    private final OptionalFeatures features;
    private final LongSupplier nanoClock;
    private final Map<String, Long> rejectedAt = new ConcurrentHashMap<>();

    HostQueries(CimSession session, OptionalFeatures features, LongSupplier nanoClock) {
        this.session = session;
        this.features = features;
        this.nanoClock = nanoClock;
    }

    /** Returns whether the host is reachable but cannot answer this query. */
    static boolean isUnavailable(CimException failure) {
        return isRejected(failure) || PROVIDER_FAILURES.contains(failure.kind());
    }

    private static boolean isRejected(CimException failure) {
        return UNKNOWN_NAME.contains(failure.kind()) || failure.kind() == Kind.SCHEMA_VALIDATION;
    }

    /**
     * Returns whether a query failed because its class does not exist. WinRM may use one code for an unknown class and an
     * unknown property, so only a query that names no property can tell.
     */
    boolean isClassMissing(CimQuery query, CimException failure) {
        if (!UNKNOWN_NAME.contains(failure.kind())) {
            return false;
        }
        CimQuery plain = Select.of(query)
                .map(select -> CimQuery.all(query.namespace().cimClass(select.type())))
                .orElse(query);
        if (plain.wql().equals(query.wql())) {
            return true;
        }
        try {
            var _ = enumerate(plain, HostCalls.limitOf(plain));
            return false;
        } catch (CimException e) {
            return UNKNOWN_NAME.contains(e.kind());
        }
    }

    /** Returns a query's rows, or throws {@link CimException}. */
    List<CimInstance> list(CimQuery query, Duration within) {
        return Select.of(query).map(select -> list(select, within)).orElseGet(() -> enumerate(query, within));
    }

    private List<CimInstance> list(Select select, Duration within) {
        try {
            List<CimInstance> rows = listKnownProperties(select, within);
            features.available(select.type());
            return rows;
        } catch (CimException e) {
            if (isUnavailable(e)) {
                features.unavailable(select.type(), String.valueOf(e.getMessage()));
            }
            throw e;
        }
    }

    private List<CimInstance> listKnownProperties(Select select, Duration within) {
        rejectedAt.values().removeIf(at -> nanoClock.getAsLong() - at > RECHECK.toNanos());
        List<String> wanted = select.without(rejectedAt.keySet());
        try {
            return read(select, wanted, within);
        } catch (CimException e) {
            List<String> required = select.without(OptionalFeatures.names());
            if (!isRejected(e) || required.isEmpty() || required.equals(wanted)) {
                throw e;
            }
            return addOneByOne(select, required, within);
        }
    }

    /** The fault does not name the unknown property. */
    private List<CimInstance> addOneByOne(Select select, List<String> required, Duration within) {
        List<String> accepted = new ArrayList<>(required);
        List<CimInstance> rows = read(select, accepted, within);
        for (String property : select.properties().stream()
                .filter(each -> !required.contains(each))
                .toList()) {
            accepted.add(property);
            try {
                rows = read(select, accepted, within);
            } catch (CimException e) {
                if (!isRejected(e)) {
                    throw e;
                }
                accepted.remove(property);
                rejectedAt.put(select.nameOf(property), nanoClock.getAsLong());
                features.unavailable(select.nameOf(property), String.valueOf(e.getMessage()));
            }
        }
        return rows;
    }

    private List<CimInstance> read(Select select, List<String> properties, Duration within) {
        List<CimInstance> rows = enumerate(select.only(properties), within);
        properties.forEach(property -> features.available(select.nameOf(property)));
        return rows;
    }

    private List<CimInstance> enumerate(CimQuery query, Duration within) {
        try {
            return session.enumerate(query, within);
        } catch (CimException e) {
            if (!RETRIED.contains(e.kind())) {
                throw e;
            }
            return session.enumerate(query, within);
        }
    }

    /** The parts of a SELECT query, as this adapter writes them. */
    private record Select(CimQuery query, List<String> properties, String type, String where) {
        private static final Pattern FORM = Pattern.compile("SELECT (.+?) FROM (\\w+)(.*)");

        static Optional<Select> of(CimQuery query) {
            return Optional.of(FORM.matcher(query.wql()))
                    .filter(Matcher::matches)
                    .map(parts -> new Select(
                            query, List.of(parts.group(1).split(", ?", -1)), parts.group(2), parts.group(3)));
        }

        String nameOf(String property) {
            return type + "." + property;
        }

        List<String> without(Set<String> names) {
            return properties.stream()
                    .filter(each -> !names.contains(nameOf(each)))
                    .toList();
        }

        CimQuery only(List<String> selected) {
            String wql = "SELECT " + String.join(",", selected) + " FROM " + type + where;
            return selected.equals(properties) ? query : query.withWql(wql);
        }
    }
}
