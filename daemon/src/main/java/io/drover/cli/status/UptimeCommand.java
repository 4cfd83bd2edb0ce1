package io.drover.cli.status;

import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.PeriodOptions;
import io.drover.cli.command.WriteCommand;
import io.drover.cli.output.Printer;
import io.drover.cli.output.UptimeView;
import io.drover.client.ClusterClient;
import io.drover.platform.json.ProtoJson;
import io.drover.proto.v1.GetAvailabilityRequest;
import io.drover.proto.v1.GetAvailabilityResponse;
import io.drover.shell.ExitCode;
import io.drover.shell.Surroundings;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code drover uptime}. */
@Command(
        name = "uptime",
        description = {
            "Shows each VM's monthly uptime percentage and its outages, with totals. The history is kept for 400 days.",
            "Planned downtime is excluded from the percentage."
                    + " If a VM's state is unknown for part of the period, the table shows a range."
        })
public final class UptimeCommand extends BaseCommand.Client {
    /** What a CSV file lists. */
    enum Rows {
        MONTHS,
        OUTAGES
    }

    @Parameters(
            paramLabel = "VM",
            arity = "0..*",
            description = "The VMs to show. Default: all, including removed VMs.")
    private List<String> vms = List.of();

    @Mixin
    private final PeriodOptions period = new PeriodOptions();

    @Option(
            names = "--csv",
            paramLabel = "ROWS",
            arity = "0..1",
            fallbackValue = "months",
            converter = RowsOption.class,
            description =
                    "Print CSV instead, with a row for each month or each outage: months or outages. Default: months.")
    private @Nullable Rows csv;

    /** Reads the value of {@code --csv}. */
    static final class RowsOption implements ITypeConverter<Rows> {
        @Override
        public Rows convert(String text) {
            return Stream.of(Rows.values())
                    .filter(rows -> rows.name().equalsIgnoreCase(text))
                    .findFirst()
                    .orElseThrow(
                            () -> new TypeConversionException("rows '" + text + "' (expected: months or outages)"));
        }
    }

    @Override
    protected ExitCode run(ClusterClient client) {
        Surroundings here = program().surroundings();
        GetAvailabilityRequest.Builder request = GetAvailabilityRequest.newBuilder()
                .addAllVms(vms)
                .setTimeZone(here.zone().getId());
        period.read(here.clock().instant().atZone(here.zone()), request::setSince, request::setUntil);

        boolean listsOutages = csv != Rows.MONTHS;
        GetAvailabilityResponse answer = all(client, request.setAllOutages(listsOutages));
        answer.getVmsList().stream()
                .filter(vm -> listsOutages && vm.getOmittedOutages() > 0)
                .forEach(vm -> program()
                        .warn(vm.getOmittedOutages() + " earlier outages of " + vm.getVm()
                                + " are not listed; use --until to see them"));
        answer.getSilentNodesList()
                .forEach(node -> program()
                        .warn(node + " is unresponsive; periods that only this node has recorded count as unknown"));
        UptimeView view = new UptimeView(answer, here.zone());
        Printer printer = program().printer();
        if (csv == null) {
            printer.print(() -> ProtoJson.tree(answer), () -> view.lines(printer.colours()));
        } else {
            (csv == Rows.MONTHS ? view.monthsAsCsv() : view.outagesAsCsv()).forEach(here.out()::println);
        }
        return ExitCode.DONE;
    }

    private static GetAvailabilityResponse all(ClusterClient client, GetAvailabilityRequest.Builder request) {
        GetAvailabilityResponse page =
                client.write(stub -> stub.getAvailability(request.build()), WriteCommand.WITH_HOSTS);
        GetAvailabilityResponse.Builder all = page.toBuilder();
        while (page.getVmsCount() > 0 && all.getVmsCount() < all.getTotal()) {
            request.setUntil(all.getUntil()).setSkip(all.getVmsCount());
            page = client.write(stub -> stub.getAvailability(request.build()), WriteCommand.WITH_HOSTS);
            all.addAllVms(page.getVmsList());
        }
        return all.build();
    }
}
