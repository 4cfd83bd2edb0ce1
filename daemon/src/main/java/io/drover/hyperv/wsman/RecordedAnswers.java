package io.drover.hyperv.wsman;

import io.drover.platform.polling.Deadline;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Answers as a host once did. A request that was recorded several times gets its answers in their order, and then always
 * the last. Thread-safe.
 */
final class RecordedAnswers implements Answers {
    /** The parts of a request that say what it asks for. The others differ from call to call. */
    private static final Pattern SUBJECT = Pattern.compile(
            "<(a:Action|w:ResourceURI|w:SelectorSet|w:Filter|w:EnumerationMode|n:EnumerationContext|p:\\w+_INPUT)\\b.*?</\\1>",
            Pattern.DOTALL);

    /** Two reads of the host's clock may get each other's answers, and then ask for the events since another moment. */
    private static final Pattern TIME = Pattern.compile("\\d{14}\\.\\d{6}");

    private static final Pattern SELECTED = Pattern.compile("(?<=>SELECT ).+?(?= FROM )");
    private static final Pattern EVENT_CODE = Pattern.compile("EventCode=\\d+");
    private static final Pattern RELATION = Pattern.compile("(?<=RelatesTo>)[^<]+");

    private final Map<List<String>, Deque<WsmanExchange>> bySubject = new LinkedHashMap<>();

    RecordedAnswers(List<WsmanExchange> exchanges) {
        exchanges.forEach(each -> bySubject
                .computeIfAbsent(subject(each.request()), _ -> new ArrayDeque<>())
                .add(each));
    }

    private static List<String> subject(String request) {
        return SUBJECT.matcher(TIME.matcher(request).replaceAll(""))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    /**
     * Returns the answers to a query for the same rows, with all of the wanted properties or else with only some. Another
     * release may have made the recording, and a property that it did not ask for is one that the host has not told.
     */
    private Optional<Deque<WsmanExchange>> ofSameRows(List<String> subject) {
        Set<String> wanted = selected(subject);
        Predicate<Set<String>> hasAll = recorded -> recorded.contains("*") || recorded.containsAll(wanted);
        return bySubject.keySet().stream()
                .filter(other -> rows(other).equals(rows(subject)))
                .filter(other -> hasAll.test(selected(other)) || wanted.containsAll(selected(other)))
                .max(Comparator.comparingInt(other -> hasAll.test(selected(other))
                        ? wanted.size()
                        : selected(other).size()))
                .map(bySubject::get);
    }

    /** Returns which rows a request asks for. Events go by their numbers, because their reader looks at each one's source. */
    private static List<String> rows(List<String> subject) {
        List<String> codes = EVENT_CODE
                .matcher(subject.toString())
                .results()
                .map(MatchResult::group)
                .sorted()
                .toList();
        return codes.isEmpty()
                ? subject.stream()
                        .map(part -> SELECTED.matcher(part).replaceFirst(""))
                        .toList()
                : codes;
    }

    private static Set<String> selected(List<String> subject) {
        return subject.stream()
                .flatMap(part -> SELECTED.matcher(part).results())
                .flatMap(list -> Stream.of(list.group().split(", ?", -1)))
                .collect(Collectors.toSet());
    }

    @Override
    public synchronized HttpExchanges.Answer send(Envelopes.Request request, boolean repeatable, Deadline deadline) {
        List<String> subject = subject(request.document());
        Deque<WsmanExchange> known = Optional.ofNullable(bySubject.get(subject))
                .or(() -> ofSameRows(subject))
                .orElseThrow(() -> CimException.of(CimException.Kind.CANCELLED, "the recording has no answer")
                        .build());
        WsmanExchange next = known.size() > 1 ? known.remove() : known.element();
        String answer = RELATION.matcher(next.answer()).replaceFirst(Matcher.quoteReplacement(request.messageId()));
        return new HttpExchanges.Answer(next.status(), answer.getBytes(StandardCharsets.UTF_8));
    }
}
