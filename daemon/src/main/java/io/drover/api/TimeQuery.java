package io.drover.api;

import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.model.text.CalendarText;
import io.drover.model.text.DurationText;
import io.drover.model.text.TimeText;
import io.drover.model.text.ZoneText;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.ParseTimeRequest;
import io.drover.proto.v1.ParseTimeResponse;
import io.drover.proto.v1.TimeKind;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.concurrent.CompletableFuture;

/** Answers {@code ParseTime}, so that PowerShell and the web UI need no parser of their own. */
final class TimeQuery {
    private TimeQuery() {}

    static CompletableFuture<ParseTimeResponse> answer(ParseTimeRequest request, Instant now) {
        try {
            return CompletableFuture.completedFuture(parse(request, now));
        } catch (IllegalArgumentException e) {
            String remedy = switch (request.getKind()) {
                case TIME_KIND_DURATION -> "write " + DurationText.EXPECTED;
                case TIME_KIND_FUTURE -> TimeText.FUTURE_FORMS;
                default -> TimeText.PAST_FORMS;
            };
            return CompletableFuture.failedFuture(new RequestException(RequestError.of(
                    ErrorKind.USAGE, "the time is not accepted", String.valueOf(e.getMessage()), remedy)));
        }
    }

    private static ParseTimeResponse parse(ParseTimeRequest request, Instant now) {
        String text = CalendarText.normalize(request.getText());
        if (request.getKind() == TimeKind.TIME_KIND_DURATION) {
            return ParseTimeResponse.newBuilder()
                    .setDuration(Times.toProto(DurationText.parse(text)))
                    .build();
        }
        String zone = CalendarText.normalize(request.getTimeZone());
        ZonedDateTime local = now.atZone(zone.isEmpty() ? ZoneOffset.UTC : ZoneText.parse(zone));
        Instant after = request.hasAfter() ? RequestCodec.moment("after", request.getAfter()) : now;
        Instant time = request.getKind() == TimeKind.TIME_KIND_FUTURE
                ? TimeText.future(text, local, after)
                : TimeText.past(text, local);
        if (!Times.isValid(Times.toProto(time))) {
            throw new IllegalArgumentException("'" + text + "' is out of range");
        }
        return ParseTimeResponse.newBuilder()
                .setTime(Times.toProto(time))
                .setNow(time.equals(now))
                .build();
    }
}
