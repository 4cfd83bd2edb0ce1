package io.drover.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.drover.codec.VmCodec;
import io.drover.model.VmId;
import io.drover.model.vm.VmSpec;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.AddVmsRequest;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ApiMethodTest {
    private static VmSpec added(String spec) {
        return VmCodec.fromProto(request(spec).getSpec());
    }

    private static AddVmRequest request(String spec) {
        return (AddVmRequest) request("AddVm", "{\"spec\": " + spec + "}");
    }

    private static Message request(String name, String json) {
        return ApiMethod.all().stream()
                .filter(method -> method.name().equals(name))
                .findFirst()
                .orElseThrow()
                .request(json.getBytes(StandardCharsets.UTF_8))
                .build();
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

    @Test
    void eachOfSeveralVmsHasTheDefaultsOfOne() {
        String spec = "{\"name\": \"web\", \"memory\": 1073741824}";

        var several = (AddVmsRequest) request("AddVms", "{\"vms\": [{\"spec\": " + spec + "}]}");

        assertThat(several.getVmsList()).containsExactly(request(spec));
    }
}
