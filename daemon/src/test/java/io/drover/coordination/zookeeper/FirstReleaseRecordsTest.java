package io.drover.coordination.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.drover.coordination.RecordKey;
import io.drover.coordination.codec.RecordCodec;
import io.drover.proto.v1.AssignmentsRecord;
import io.drover.proto.v1.ClusterSettingsRecord;
import io.drover.proto.v1.EpochRecord;
import io.drover.proto.v1.LiveRecord;
import io.drover.proto.v1.NodeRecord;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.VmRecord;
import io.drover.proto.v1.VoterSetRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reads the records of a cluster that commit a80b149 has set up, drained and disarmed. Never regenerate them. */
class FirstReleaseRecordsTest {
    private static final Path RECORDS = Path.of("src/test/resources/first-release/records");
    private static final Map<String, Message> TYPES = Map.of(
            "vms",
            VmRecord.getDefaultInstance(),
            "nodes",
            NodeRecord.getDefaultInstance(),
            "live",
            LiveRecord.getDefaultInstance(),
            "assignments",
            AssignmentsRecord.getDefaultInstance(),
            "operations",
            OperationRecord.getDefaultInstance(),
            "config",
            ClusterSettingsRecord.getDefaultInstance(),
            "voters",
            VoterSetRecord.getDefaultInstance(),
            "epoch",
            EpochRecord.getDefaultInstance());

    static List<String> paths() throws IOException {
        try (Stream<Path> files = Files.walk(RECORDS)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> RECORDS.toUri().relativize(file.toUri()).getPath())
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("paths")
    void rewrittenRecordKeepsEveryField(String path) throws IOException {
        RecordKey<?> key = new PathLayout("").key("/" + path).orElseThrow();
        byte[] stored = Files.readAllBytes(RECORDS.resolve(path));

        assertThat(fields(key, rewrite(key, stored))).containsSubsequence(fields(key, stored));
    }

    /** Does not carry unknown fields over, so every field must have been understood. */
    private static <T> byte[] rewrite(RecordKey<T> key, byte[] stored) {
        return RecordCodec.encode(
                key, RecordCodec.decode(key, stored, 1), RecordCodec.provenance(key, stored), Optional.empty());
    }

    private static List<String> fields(RecordKey<?> key, byte[] bytes) throws IOException {
        return TextFormat.printer()
                .printToString(TYPES.get(key.kind().folder()).getParserForType().parseFrom(bytes))
                .lines()
                .toList();
    }
}
