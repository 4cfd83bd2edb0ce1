package io.drover.proto.client;

import com.google.protobuf.Timestamp;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.ListEventsRequest;
import io.drover.proto.v1.Severity;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The filters of a {@link ListEventsRequest}. Agents apply them. Clients need them for {@code WatchEvents}.
 * Names match in any case, and a node's with any domain. Immutable.
 */
public final class EventFilter implements Predicate<Event> {
    private static final Comparator<Timestamp> EARLIER_FIRST =
            Comparator.comparingLong(Timestamp::getSeconds).thenComparingInt(Timestamp::getNanos);

    private final ListEventsRequest request;
    private final Pattern node;
    private final List<String> words;

    public EventFilter(ListEventsRequest request) {
        this.request = request;
        this.words = Stream.of(request.getWords().toLowerCase(Locale.ROOT).split(" ", -1))
                .filter(word -> !word.isEmpty())
                .toList();
        // An address has dots too, but no domain.
        String host = request.getNode().replaceFirst("\\.[^0-9].*", "");
        this.node =
                Pattern.compile("(?<![\\w.-])" + Pattern.quote(host) + "(?![\\w-]|\\.\\d)", Pattern.CASE_INSENSITIVE);
    }

    /** Whether every event passes. */
    public boolean isEmpty() {
        return request.getVm().isEmpty()
                && request.getNode().isEmpty()
                && words.isEmpty()
                && !request.hasSince()
                && !request.hasUntil()
                && request.getLeastSeverityValue() <= Severity.SEVERITY_INFO_VALUE;
    }

    @Override
    public boolean test(Event event) {
        return event.getSeverityValue() >= request.getLeastSeverityValue()
                && (!request.hasSince() || EARLIER_FIRST.compare(event.getAt(), request.getSince()) >= 0)
                && (!request.hasUntil() || EARLIER_FIRST.compare(event.getAt(), request.getUntil()) < 0)
                && (request.getVm().isEmpty() || concernsVm(event))
                && (request.getNode().isEmpty() || concernsNode(event))
                && (words.isEmpty() || hasWords(event));
    }

    private boolean hasWords(Event event) {
        String text = String.join(" ", event.getSubject(), event.getText(), event.getActor())
                .toLowerCase(Locale.ROOT);
        return words.stream().allMatch(text::contains);
    }

    private boolean concernsVm(Event event) {
        return isAboutVm(event) && event.getSubject().equalsIgnoreCase(request.getVm());
    }

    private boolean concernsNode(Event event) {
        String place = isAboutVm(event) ? event.getOrigin() : event.getSubject();
        return node.matcher(place).matches() || node.matcher(event.getText()).find();
    }

    /** A VM may have the name of a node, so the subject alone does not tell. */
    private static boolean isAboutVm(Event event) {
        return event.getTopic().equals("vm") || event.getTopic().equals("migration");
    }
}
