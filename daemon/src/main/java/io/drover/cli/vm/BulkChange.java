package io.drover.cli.vm;

import com.google.protobuf.Message;
import io.drover.cli.command.WriteCommand;
import io.drover.client.ClusterClient;
import io.drover.proto.v1.RequestContext;
import io.drover.shell.ExitCode;
import io.grpc.MethodDescriptor;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A change to a VM that is complete when its call returns, and that several VMs may get in any order. Each function takes
 * the VM's name.
 *
 * @param lines says what was done
 */
record BulkChange<Q, R extends Message>(
        MethodDescriptor<Q, R> method,
        Function<String, String> title,
        BiFunction<String, RequestContext, Q> request,
        BiFunction<String, R, List<String>> lines) {

    ExitCode applyTo(VmNames names, WriteCommand command, ClusterClient client) {
        if (names.isOne() || command.isDryRun() || command.program().asks()) {
            return names.each(command.program(), client, vm -> applyToOne(vm, command, client));
        }
        List<String> vms = names.in(client.status());
        List<Q> requests = vms.stream()
                .map(vm -> request.apply(vm, command.context(false)))
                .toList();
        Iterator<Supplier<R>> answers =
                client.writeAll(method, requests, ClusterClient.WRITE_TRY).iterator();
        return VmNames.eachOf(vms, command.program(), vm -> {
            R answer = answers.next().get();
            command.print(answer, lines.apply(vm, answer));
            return ExitCode.DONE;
        });
    }

    private ExitCode applyToOne(String vm, WriteCommand command, ClusterClient client) {
        return command.carryOutAtOnce(
                client,
                title.apply(vm),
                (stub, context) -> ClusterClient.call(stub, method, request.apply(vm, context)),
                answer -> lines.apply(vm, answer));
    }
}
