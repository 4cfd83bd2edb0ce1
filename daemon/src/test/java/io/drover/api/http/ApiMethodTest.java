package io.drover.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.drover.codec.VmCodec;
import io.drover.model.VmId;
import io.drover.model.vm.VmSpec;
import io.drover.platform.json.JsonMessages;
import io.drover.proto.v1.AddVmRequest;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ApiMethodTest {
    private static VmSpec added(String spec) {
        return VmCodec.fromProto(request(spec).getSpec());
    }

    private static AddVmRequest request(String spec) {
        ApiMethod add = ApiMethod.all().stream()
                .filter(method -> method.name().equals("AddVm"))
                .findFirst()
                .orElseThrow();
        Message.Builder request = add.requestWithDefaults();
        JsonMessages.merge(("{\"spec\": " + spec + "}").getBytes(StandardCharsets.UTF_8), request);
        return (AddVmRequest) request.build();
    }

    @Test
    void whatAddVmLeavesOutIsAsInTheCommand() {
        assertThat(added("{\"name\": \"web\", \"memory\": 1073741824}"))
                .isEqualTo(VmSpec.of(new VmId("web"), 1L << 30));
    }

    @Test
    void aZeroOrAFalseThatIsGivenCounts() {
        VmSpec spec =
                added("{\"name\": \"web\", \"memory\": 1073741824, \"maxRestarts\": 0, \"liveMigratable\": false}");

        assertThat(spec.maxRestarts()).isZero();
        assertThat(spec.liveMigratable()).isFalse();
    }
}
