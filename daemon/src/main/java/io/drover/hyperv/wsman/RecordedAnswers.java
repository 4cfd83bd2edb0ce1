package io.drover.hyperv.wsman;

import io.drover.platform.polling.Deadline;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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

    private static final Pattern RELATION = Pattern.compile("(?<=RelatesTo>)[^<]+");

    private final Map<List<String>, Deque<WsmanExchange>> bySubject = new HashMap<>();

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

    @Override
    public synchronized HttpExchanges.Answer send(Envelopes.Request request, boolean repeatable, Deadline deadline) {
        Deque<WsmanExchange> known = bySubject.get(subject(request.document()));
        if (known == null) {
            throw CimException.of(CimException.Kind.CANCELLED, "the recording has no answer")
                    .build();
        }
        WsmanExchange next = known.size() > 1 ? known.remove() : known.element();
        String answer = RELATION.matcher(next.answer()).replaceFirst(Matcher.quoteReplacement(request.messageId()));
        return new HttpExchanges.Answer(next.status(), answer.getBytes(StandardCharsets.UTF_8));
    }
}
