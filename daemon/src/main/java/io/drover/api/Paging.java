package io.drover.api;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import io.drover.model.problem.Cause;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.platform.messages.FaultMessages;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.ListEventsResponse;
import io.drover.proto.v1.ListOperationsResponse;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.VmStatus;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Cuts long answers into pages. A token names the last item of its page, so the agent keeps nothing between calls, and an item
 * that stays in the answer throughout is returned exactly once. Pure.
 *
 * @param size items in a page, unsigned; 0: as many as fit, or the whole answer if there is no token either
 * @param token from the previous page; empty for the first
 */
record Paging(int size, String token) {
    /** A page ends once its items have this many bytes. gRPC clients take 4 MiB by default. */
    private static final int BYTES = 1 << 20;

    /** The most problems listed per page. Affected nodes and VMs also report their own. */
    private static final int PROBLEMS = 100;

    /** A repeated field of an answer, and the key by which its items are sorted. */
    private record Section(String field, Function<Object, String> key) {
        static <T> Section of(String field, Class<T> type, Function<T, String> key) {
            return new Section(field, key.compose(type::cast));
        }
    }

    private static final Section NODES = Section.of("nodes", NodeStatus.class, NodeStatus::getName);
    private static final Section VMS = Section.of("vms", VmStatus.class, VmStatus::getName);
    private static final Section OPERATIONS = Section.of(
            "operations",
            OperationRecord.class,
            operation -> sortable(~micros(operation.getCreatedAt())) + "." + operation.getId());
    private static final Section EVENTS = Section.of(
            "events",
            Event.class,
            event -> sortable(micros(event.getAt())) + "." + event.getOrigin() + "." + sortable(event.getSequence()));

    GetStatusResponse of(GetStatusResponse whole) {
        if (isWhole()) {
            return whole;
        }
        GetStatusResponse.Builder page = whole.toBuilder();
        if (whole.getProblemsCount() > PROBLEMS) {
            Fault rest = FaultKind.OTHER
                    .about("", whole.getProblemsCount() - PROBLEMS)
                    .because(Cause.TOO_MANY);
            FaultMessages.setProblems(
                    page,
                    Stream.concat(FaultMessages.problems(whole).limit(PROBLEMS), Stream.of(rest))
                            .toList());
        }
        cut(page, List.of(NODES, OPERATIONS, VMS)).ifPresent(page::setNextPageToken);
        return page.build();
    }

    ListOperationsResponse of(ListOperationsResponse whole) {
        ListOperationsResponse.Builder page = whole.toBuilder();
        cut(page, List.of(OPERATIONS)).ifPresent(page::setNextPageToken);
        return page.build();
    }

    ListEventsResponse of(ListEventsResponse whole) {
        ListEventsResponse.Builder page = whole.toBuilder();
        cut(page, List.of(EVENTS)).ifPresent(page::setNextPageToken);
        return page.build();
    }

    private boolean isWhole() {
        return size == 0 && token.isEmpty();
    }

    /** Trims a response to this page's items and returns the next page's token. */
    private Optional<String> cut(Message.Builder answer, List<Section> sections) {
        if (isWhole()) {
            return Optional.empty();
        }
        if (!token.isEmpty() && sections.stream().noneMatch(section -> token.startsWith(section.field + "."))) {
            throw new RequestException(RequestError.of(
                    ErrorKind.USAGE,
                    "the page token is not valid",
                    "it does not come from an answer to this call",
                    "ask again without a token"));
        }
        NavigableMap<String, Map.Entry<FieldDescriptor, Message>> items = new TreeMap<>();
        for (Section section : sections) {
            FieldDescriptor field = answer.getDescriptorForType().findFieldByName(section.field);
            for (Object item : (List<?>) answer.getField(field)) {
                items.put(section.field + "." + section.key.apply(item), Map.entry(field, (Message) item));
            }
            answer.clearField(field);
        }
        int count = 0;
        int bytes = 0;
        for (var item : items.tailMap(token, false).entrySet()) {
            if (bytes >= BYTES || (size > 0 && count == size)) {
                return Optional.ofNullable(items.lowerKey(item.getKey()));
            }
            answer.addRepeatedField(item.getValue().getKey(), item.getValue().getValue());
            bytes += item.getValue().getValue().getSerializedSize();
            count++;
        }
        return Optional.empty();
    }

    private static long micros(Timestamp time) {
        return time.getSeconds() * 1_000_000 + time.getNanos() / 1_000;
    }

    private static String sortable(long unsigned) {
        return HexFormat.of().toHexDigits(unsigned);
    }
}
