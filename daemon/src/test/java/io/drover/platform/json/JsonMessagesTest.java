package io.drover.platform.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.DrainStatus;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.MigrateVmRequest;
import io.drover.proto.v1.MoveKind;
import io.drover.proto.v1.SetConfigRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonMessagesTest {
    private static <B extends Message.Builder> B read(String json, B builder) {
        JsonMessages.merge(json.getBytes(StandardCharsets.UTF_8), builder);
        return builder;
    }

    @Test
    void readsWhatTheCommandPrints() {
        GetStatusResponse.Builder status = GetStatusResponse.newBuilder()
                .setCluster("Büro")
                .setEpoch(1L << 40)
                .setQuorate(true);
        status.getAtBuilder().setSeconds(1_900_000_000).setNanos(5_000);
        status.addNodesBuilder()
                .setDrainStatus(DrainStatus.DRAIN_STATUS_IN_PROGRESS)
                .setCpuLoad(0.25)
                .addVms("a")
                .addVms("b")
                .getHeardAgoBuilder()
                .setSeconds(3)
                .setNanos(500_000_000);
        SetConfigRequest config =
                SetConfigRequest.newBuilder().putValues("lease.duration", "5s").build();

        for (Message message : List.of(status.build(), config)) {
            assertThat(read(ProtoJson.compact(ProtoJson.tree(message)), message.newBuilderForType())
                            .build())
                    .isEqualTo(message);
        }
    }

    @Test
    void takesAnyCaseNullsObjectsForMapsAndAByteOrderMark() {
        assertThat(read("\uFEFF{\"VM\": \"a\", \"kind\": \"quick\", \"target\": null}", MigrateVmRequest.newBuilder())
                        .build())
                .isEqualTo(MigrateVmRequest.newBuilder()
                        .setVm("a")
                        .setKind(MoveKind.MOVE_KIND_QUICK)
                        .build());
        assertThat(read("{\"values\": {\"a\": \"b\"}}", SetConfigRequest.newBuilder())
                        .getValuesMap())
                .isEqualTo(Map.of("a", "b"));
        assertThat(read(" ", SetConfigRequest.newBuilder()).build()).isEqualTo(SetConfigRequest.getDefaultInstance());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"context": {"dry": true}}        | there is no field context.dry (expected: one of [actor, reason, dryRun
            {"context": {"dryRun": "true"}}   | context.dryRun: true (expected: true or false)
            {"desired": "on"}                 | desired: on (expected: one of [Running, Off])
            {"spec": {"cpus": 1.5}}           | spec.cpus: 1.5 (expected: a whole number
            {"spec": {"cpus": -1}}            | spec.cpus: -1 (expected: a whole number
            {"spec": {"cpus": 4294967297}}    | spec.cpus: 4294967297 (expected: a whole number
            {"spec": {"memory": 1e999999999}} | spec.memory: 1e999999999 (expected: a number)
            {"spec": {"networks": "lan"}}     | spec.networks: lan (expected: a list)
            {"node": "a", "node": "b"}        | it is not JSON: Duplicate Object property
            {"node": "a"} {}                  | there is more text after the object
            {"node": "a"                      | it is not JSON
            []                                | the request: [ (expected: an object)
            """)
    void namesTheFieldAndWhatWouldBeRight(String json, String message) {
        assertThatThrownBy(() -> read(json, AddVmRequest.newBuilder()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith(message);
    }
}
