package io.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.drover.model.update.Immovable;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.DrainNodeRequest;
import io.drover.proto.v1.DrainNodeResponse;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each client offers every field of a drain's request. The scripts are only read, so that this needs no other program. */
class DrainClientsTest {
    /** Only a rolling update marks a drain as its own, or drains a second time for the reboot. Only an eviction leaves roles. */
    private static final List<FieldDescriptor> FIELDS = DrainNodeRequest.getDescriptor().getFields().stream()
            .filter(field -> field.getNumber() != DrainNodeRequest.FOR_UPDATE_FIELD_NUMBER)
            .filter(field -> field.getNumber() != DrainNodeRequest.DEFER_PLANNED_FAILOVERS_FIELD_NUMBER)
            .filter(field -> field.getNumber() != DrainNodeRequest.LEAVE_ROLES_FIELD_NUMBER)
            .toList();

    /** Every client adds the context to all its requests. */
    private static final List<String> OPTIONS = FIELDS.stream()
            .map(FieldDescriptor::getJsonName)
            .filter(name -> !List.of("context", "node").contains(name))
            .toList();

    private static final List<String> CHOICES = Stream.of(Immovable.values())
            .filter(choice -> choice != Immovable.FAIL)
            .map(choice -> choice.name().replace("_", ""))
            .toList();

    @Test
    void theCommandSendsEveryField(@TempDir Path home) throws IOException {
        AtomicReference<DrainNodeRequest> sent = new AtomicReference<>();
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new ClusterServiceGrpc.ClusterServiceImplBase() {
                    @Override
                    public void drainNode(DrainNodeRequest request, StreamObserver<DrainNodeResponse> out) {
                        sent.set(request);
                        out.onNext(DrainNodeResponse.getDefaultInstance());
                        out.onCompleted();
                    }
                })
                .build()
                .start();
        try {
            String line = "node drain hv1 --dry-run --to hv2 --deadline 1m --force --leave-others --immovable save"
                    + " --prefer-planned-failover";
            new Run(home).agents("127.0.0.1:" + server.getPort()).drover(line.split(" ", -1));
        } finally {
            server.shutdownNow();
        }

        assertThat(sent.get().getAllFields()).containsOnlyKeys(FIELDS);
    }

    @Test
    void thePageHasAControlForEveryField() throws IOException {
        String form = function("daemon/src/main/resources/io/drover/api/http/actions.js", "drain");

        assertThat(matches(form, "name: \"(\\w+)\"")).containsExactlyInAnyOrderElementsOf(OPTIONS);
        assertThat(CHOICES).allSatisfy(choice -> assertThat(form).containsIgnoringCase(choice + ":"));
    }

    @Test
    void powerShellSetsEveryFieldFromAParameter() throws IOException {
        String cmdlet = function("deploy/windows/Drover/lib/Changing.ps1", "Suspend-DroverNode");

        assertThat(matches(cmdlet, "(\\w+) = (?:Resolve-Duration .* -Value )?\\$[A-Z]"))
                .containsExactlyInAnyOrderElementsOf(OPTIONS);
        assertThat(CHOICES).allSatisfy(choice -> assertThat(cmdlet).containsIgnoringCase("'" + choice + "'"));
    }

    private static String function(String file, String name) throws IOException {
        return matches(Files.readString(Path.of("..", file)), "(?s)function " + name + "\\b(.*?)\\n}")
                .get(0);
    }

    private static List<String> matches(String text, String pattern) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
