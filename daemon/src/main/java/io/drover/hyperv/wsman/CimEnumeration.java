package io.drover.hyperv.wsman;

import io.drover.hyperv.wsman.CimException.Kind;
import io.drover.platform.polling.Deadline;
import io.drover.platform.remote.RemoteText;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Runs one enumeration to its end marker. Hosts are asked for as many rows as fit in each response, including the
 * first, but may send one at a time.
 */
final class CimEnumeration {
    /** Failures of an optimized enumeration that a plain one may avoid. */
    private static final Set<Kind> PLAIN_MAY_WORK = EnumSet.of(Kind.ENCODING_LIMIT, Kind.SCHEMA_VALIDATION);

    /** How many consecutive responses with no rows and no end marker are tolerated. */
    private static final int EMPTY_ANSWERS_MAX = 10;

    private static final Duration RELEASE_TIME = Duration.ofSeconds(2);

    private final Envelopes envelopes;
    private final WsmanSession session;
    private final CimQuery query;
    private final Deadline deadline;
    private int rows;
    private int batch;

    /** How often a pull may still time out on the host, which gives one request less time than a slow query has. */
    private long timeoutsLeft;

    CimEnumeration(WsmanSession session, Envelopes envelopes, CimQuery query, Deadline deadline) {
        this.session = session;
        this.envelopes = envelopes;
        this.query = query;
        this.deadline = deadline;
        this.batch = query.batch();
        this.timeoutsLeft = deadline.whole().dividedBy(envelopes.operationTimeout()) - 1;
    }

    /** Passes each raw item to the consumer. */
    void run(boolean references, Consumer<XmlElement> each) {
        Page page = begin(references);
        int empty = 0;
        while (true) {
            try {
                page.items.stream()
                        .limit(query.endsAtLimit() ? query.rowsMax() - rows : Long.MAX_VALUE)
                        .forEach(item -> take(item, each));
            } catch (RuntimeException e) {
                page.context.ifPresent(this::release);
                throw e;
            }
            if (page.end) {
                return;
            } else if (query.endsAtLimit() && rows == query.rowsMax()) {
                page.context.ifPresent(this::release);
                return;
            }
            empty = page.items.isEmpty() ? empty + 1 : 0;
            String context = page.context.orElseThrow(() -> CimException.protocol("a listing from " + query.namespace()
                    + " neither ends nor goes on" + " (expected: EndOfSequence or EnumerationContext)"));
            if (empty > EMPTY_ANSWERS_MAX) {
                release(context);
                throw CimException.protocol("a listing from " + query.namespace() + " goes on without rows");
            }
            page = pull(context);
        }
    }

    private Page begin(boolean references) {
        // A plain enumeration returns its context before any row, so that the wait can be spread over several pulls.
        int first = timeoutsLeft > 0 ? 0 : batch;
        try {
            return page(
                    envelopes.enumerate(query, references, first, deadline),
                    "EnumerateResponse",
                    true,
                    Optional.empty());
        } catch (CimException e) {
            if (!PLAIN_MAY_WORK.contains(e.kind())) {
                throw e;
            }
            batch = 0;
            try {
                return page(
                        envelopes.enumerate(query, references, 0, deadline),
                        "EnumerateResponse",
                        true,
                        Optional.empty());
            } catch (CimException plain) {
                plain.addSuppressed(e);
                throw plain;
            }
        }
    }

    /** A pull advances the host's cursor, so it is repeated only if the host says that it had no row in time. */
    private Page pull(String context) {
        try {
            return page(envelopes.pull(query, context, batch, deadline), "PullResponse", false, Optional.of(context));
        } catch (CimException e) {
            if (e.kind() != Kind.TIMED_OUT || deadline.isOver() || timeoutsLeft-- <= 0) {
                throw e;
            }
            return pull(context);
        }
    }

    private Page page(Envelopes.Request request, String expected, boolean repeatable, Optional<String> context) {
        XmlElement response = session.call(request, repeatable, deadline);
        if (!response.is(WsmanNames.ENUMERATION, expected)) {
            throw CimException.protocol("a listing is answered with " + RemoteText.of(response.localName())
                    + " (expected: " + expected + ")");
        }
        Optional<String> next = response.child(WsmanNames.ENUMERATION, "EnumerationContext")
                .map(XmlElement::text)
                .filter(text -> !text.isEmpty());
        return new Page(
                either(response, "Items").map(XmlElement::children).orElse(List.of()),
                either(response, "EndOfSequence").isPresent(),
                next.or(() -> context));
    }

    /** The first response uses the WS-Management namespace for these, later ones the enumeration namespace. */
    private static Optional<XmlElement> either(XmlElement response, String name) {
        return response.child(WsmanNames.ENUMERATION, name).or(() -> response.child(WsmanNames.WSMAN, name));
    }

    private void take(XmlElement item, Consumer<XmlElement> each) {
        if (++rows > query.rowsMax()) {
            throw CimException.of(
                            Kind.ENCODING_LIMIT,
                            "a listing from " + query.namespace() + " has more than " + query.rowsMax() + " rows")
                    .remedy("expected: a narrower query, or a larger limit")
                    .build();
        }
        each.accept(item);
    }

    /** Releases the enumeration. If that fails, the host expires it after a minute. */
    private void release(String context) {
        try {
            Deadline soon = deadline.atMost(RELEASE_TIME);
            session.call(envelopes.release(query, context, soon), false, soon);
        } catch (CimException e) {
            // The error that ended the enumeration matters more.
        }
    }

    /**
     * The contents of one response.
     *
     * @param context the context for the next pull
     */
    private record Page(List<XmlElement> items, boolean end, Optional<String> context) {}
}
