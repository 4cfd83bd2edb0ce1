package io.drover.hyperv.wsman;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.stream.Collectors;

/**
 * A query for objects.
 *
 * @param wql the query: {@code SELECT}, {@code ASSOCIATORS OF} or {@code REFERENCES OF}
 * @param rowsMax the row limit, at least 1; the call fails if the host has more
 * @param batch the rows requested at a time, at least 1; a host may send fewer
 * @param endsAtLimit whether the listing ends at the row limit, instead of failing there
 */
@RecordBuilder
public record CimQuery(CimNamespace namespace, String wql, int rowsMax, int batch, boolean endsAtLimit)
        implements CimQueryBuilder.With {
    /** More objects of one class than any host has. */
    public static final int ROWS_MAX = 10_000;

    /** This many 150-line instances fit the smallest envelope. A larger batch makes the host split or fail. */
    public static final int BATCH = 50;

    /** Rejects a blank query and limits below 1. */
    public CimQuery {
        if (wql.isBlank()) {
            throw new IllegalArgumentException("query is empty (expected: WQL)");
        }
        if (rowsMax < 1 || batch < 1) {
            throw new IllegalArgumentException("rowsMax " + rowsMax + ", batch " + batch + " (expected: from 1)");
        }
    }

    /** Creates a query for all its rows. */
    public CimQuery(CimNamespace namespace, String wql, int rowsMax, int batch) {
        this(namespace, wql, rowsMax, batch, false);
    }

    /** Creates a query with the default limits. */
    public static CimQuery of(CimNamespace namespace, String wql) {
        return new CimQuery(namespace, wql, ROWS_MAX, BATCH);
    }

    /** Selects all objects of a class and its subclasses. */
    public static CimQuery all(CimClass cimClass) {
        return of(cimClass.namespace(), "SELECT * FROM " + cimClass.name());
    }

    /** Selects the objects of a class whose string property has the given value. */
    public static CimQuery where(CimClass cimClass, String property, String value) {
        return of(
                cimClass.namespace(),
                "SELECT * FROM " + cimClass.name() + " WHERE " + CimNames.checked("property", property) + " = "
                        + quoted(value));
    }

    /**
     * Selects associated objects.
     *
     * @param from the starting object
     * @param association the association class
     * @param result the class of the results
     */
    public static CimQuery associators(CimReference from, CimClass association, CimClass result) {
        String keys = from.keys().entrySet().stream()
                .map(each -> each.getKey() + "=" + quoted(each.getValue()))
                .collect(Collectors.joining(","));
        return of(
                from.cimClass().namespace(),
                "ASSOCIATORS OF {" + from.cimClass().name() + "." + keys + "} WHERE AssocClass=" + association.name()
                        + " ResultClass=" + result.name());
    }

    /** Returns the query for at most this many rows, in the host's order. */
    public CimQuery first(int rows) {
        return with().rowsMax(rows).endsAtLimit(true).build();
    }

    /** Returns a time as a WQL literal. */
    public static String quoted(Instant time) {
        return quoted(CimTime.dmtf(time));
    }

    /** Returns a single-quoted WQL string literal, escaping quotes and backslashes. */
    public static String quoted(String value) {
        return "'" + value.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
