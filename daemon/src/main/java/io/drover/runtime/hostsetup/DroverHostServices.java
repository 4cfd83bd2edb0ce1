package io.drover.runtime.hostsetup;

import io.drover.cli.command.HostLogin;
import io.drover.cli.command.HostServices;
import io.drover.cli.command.InspectionRequest;
import io.drover.cli.output.Inspected;
import io.drover.config.HypervisorConfig;
import io.drover.config.MigrationSettings;
import io.drover.config.SettingDifference;
import io.drover.config.WantedSettings;
import io.drover.hyperv.administration.HostAdministration;
import io.drover.hyperv.administration.HostReader;
import io.drover.hyperv.setup.DelegationScript;
import io.drover.hyperv.setup.HostView;
import io.drover.hyperv.setup.HypervisorHost;
import io.drover.hyperv.setup.Movability;
import io.drover.hyperv.setup.MoveTarget;
import io.drover.hyperv.setup.Verification;
import io.drover.hyperv.testfailover.LocalMachine;
import io.drover.hyperv.wsman.CimException;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.Finding;
import io.drover.model.inspection.Acceptances;
import io.drover.model.report.HostReading;
import io.drover.proto.v1.HostAccess;
import io.drover.proto.v1.HostChangeState;
import io.drover.proto.v1.HostRequest;
import io.drover.proto.v1.HostState;
import io.drover.proto.v1.HostStates;
import io.drover.proto.v1.HostVerification;
import io.drover.proto.v1.SmokeTestRequest;
import io.drover.proto.v1.SmokeTestResult;
import io.drover.proto.v1.SmokeTestStep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Connects the CLI to the host code, which it must not depend on. */
public final class DroverHostServices implements HostServices {
    private static final Duration CONNECT = Duration.ofSeconds(2);

    private static final Duration REACH_LIMIT = Duration.ofMinutes(1);

    private final Clock clock;
    private final Predicate<String> isReachable;

    /** Called by the service loader. */
    public DroverHostServices() {
        this(Clock.systemUTC(), DroverHostServices::isReachable);
    }

    /**
     * Uses a custom clock and reachability test.
     *
     * @param isReachable tests the addresses at which hosts claim to accept migrations
     */
    public DroverHostServices(Clock clock, Predicate<String> isReachable) {
        this.clock = clock;
        this.isReachable = isReachable;
    }

    private static boolean isReachable(String address) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, HostAdministration.MIGRATION_PORT), (int) CONNECT.toMillis());
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public HostStates settings(HostRequest request) {
        return states(request, DroverHostServices::poll);
    }

    @Override
    public HostStates setUp(HostRequest request) {
        return states(request, DroverHostServices::change);
    }

    /** The work to do on one host. */
    private interface Work {
        void at(HostAdministration host, WantedSettings wanted, Set<String> vms, HostState.Builder state);
    }

    private static HostStates states(HostRequest request, Work work) {
        HostStates.Builder states = HostStates.newBuilder();
        for (HypervisorConfig.Hyperv each : HostList.of(request.getAccess())) {
            WantedSettings wanted = HostList.wanted(each.liveMigration(), request.getWanted());
            HostState.Builder state =
                    HostState.newBuilder().setAddress(each.address().getAuthority());
            try (HostAdministration host = HostAdministration.of(each)) {
                state.setHost(host.fullName());
                work.at(host, wanted, Set.copyOf(request.getVmsList()), state);
            } catch (HypervisorException e) {
                state.setProblem(String.valueOf(e.getMessage())).setRemedy(e.remedy());
            }
            states.addHosts(state);
        }
        return states.build();
    }

    private static void poll(HostAdministration host, WantedSettings wanted, Set<String> vms, HostState.Builder state) {
        MigrationSettings now = host.settings();
        state.setSettings(HostForms.form(now));
        for (SettingDifference each : differences(host, wanted, now, vms)) {
            state.addDifferences(HostForms.form(each, HostChangeState.HOST_CHANGE_STATE_PLANNED));
        }
    }

    private static List<SettingDifference> differences(
            HostAdministration host, WantedSettings wanted, MigrationSettings now, Set<String> vms) {
        List<SettingDifference> differences = new ArrayList<>(wanted.differences(now));
        for (String vm : host.startingVms(vms)) {
            differences.add(new SettingDifference("start action of " + vm, "by the host", "nothing"));
        }
        return differences;
    }

    private static void change(
            HostAdministration host, WantedSettings wanted, Set<String> vms, HostState.Builder state) {
        MigrationSettings before = host.settings();
        List<SettingDifference> differences = differences(host, wanted, before, vms);
        List<HypervisorException> failures = new ArrayList<>();
        try {
            host.apply(wanted);
        } catch (HypervisorException e) {
            failures.add(e);
        }
        failures.addAll(host.neverByThemselves(vms));
        // Read the result back even after a failure, because some changes may have been applied.
        MigrationSettings after = host.settings();
        List<String> left = differences(host, wanted, after, vms).stream()
                .map(SettingDifference::setting)
                .toList();
        state.setSettings(HostForms.form(after));
        for (SettingDifference each : differences) {
            boolean isLeft = left.contains(each.setting());
            state.addDifferences(HostForms.form(
                    each, isLeft ? HostChangeState.HOST_CHANGE_STATE_FAILED : HostChangeState.HOST_CHANGE_STATE_DONE));
        }
        if (!failures.isEmpty()) {
            state.setProblem(joined(failures, each -> String.valueOf(each.getMessage())))
                    .setRemedy(joined(failures, HypervisorException::remedy));
        } else if (!left.isEmpty()) {
            state.setProblem("the host accepted " + String.join(", ", left) + ", and has not kept it")
                    .setRemedy("set it at the host, and look for a policy that sets it back");
        }
    }

    private static String joined(List<HypervisorException> failures, Function<HypervisorException, String> part) {
        return failures.stream()
                .map(part)
                .filter(each -> !each.isEmpty())
                .distinct()
                .collect(Collectors.joining("; "));
    }

    @Override
    public HostVerification verify(HostRequest request) {
        List<Finding<String>> findings = new ArrayList<>();
        List<HostView> views = new ArrayList<>();
        List<HypervisorConfig.Hyperv> answering = new ArrayList<>();
        for (HypervisorConfig.Hyperv each : HostList.of(request.getAccess())) {
            WantedSettings wanted = HostList.wanted(each.liveMigration(), request.getWanted());
            try (HostAdministration host = HostAdministration.of(each)) {
                views.add(host.view(wanted, Set.copyOf(request.getVmsList()), List.of(), clock, isReachable));
                answering.add(each);
            } catch (HypervisorException e) {
                findings.add(Finding.of("answer", Finding.Effect.DEFEATS, String.valueOf(e.getMessage()), e.remedy())
                        .about(each.address().getAuthority()));
            }
        }
        findings.addAll(Verification.of(views, trials(views, answering)));
        HostVerification.Builder verification = HostVerification.newBuilder();
        findings.forEach(each -> verification.addFindings(HostForms.form(each)));
        return verification.build();
    }

    private static List<Movability> trials(List<HostView> views, List<HypervisorConfig.Hyperv> hosts) {
        List<Movability> trials = new ArrayList<>();
        for (int i = 0; i < hosts.size(); i++) {
            HostView source = views.get(i);
            try (HostAdministration host = HostAdministration.of(hosts.get(i))) {
                for (HostView target : views) {
                    if (!target.fullName().equals(source.fullName())) {
                        trials.addAll(trials(host, source, target.asTarget()));
                    }
                }
            }
        }
        return trials;
    }

    /** A host that just answered may be gone now. The findings for the others still count. */
    static List<Movability> trials(HostAdministration host, HostView source, MoveTarget target) {
        try {
            return host.trials(source, target);
        } catch (HypervisorException e) {
            String text = "the source could not be asked: " + e.getMessage();
            return List.of(new Movability(
                    source.fullName(), target.fullName(), Movability.Outcome.IMPOSSIBLE, "", text, e.remedy()));
        }
    }

    @Override
    public SmokeTestResult smokeTest(SmokeTestRequest request, HostLogin login, Consumer<SmokeTestStep> progress)
            throws IOException {
        HostAccess named = request.getAccess();
        if (named.getHostsCount() > 1) {
            throw new IllegalArgumentException(named.getHostsCount() + " hosts are named (expected: one)");
        } else if (!named.getConfig().isEmpty() || named.getHostsCount() == 0) {
            return smokeTest(HostList.of(named).getFirst(), request, progress);
        }
        WinRmAccess access = new WinRmAccess(login, REACH_LIMIT);
        List<URI> addresses = access.addresses(named.getHosts(0));
        access.checkOptions(addresses);
        try {
            return smokeTest(access.reach(addresses), request, progress);
        } catch (CimException e) {
            // The steps report their own failures, so none has begun.
            HostReading.Gap gap = HostReader.gap(HostReading.Part.HOST, e);
            SmokeTestStep step = SmokeTestStep.newBuilder()
                    .setTest("A")
                    .setName("the connection")
                    .setText(gap.why() + (gap.remedy().isEmpty() ? "" : "; " + gap.remedy()))
                    .build();
            progress.accept(step);
            return SmokeTestResult.newBuilder()
                    .addSteps(step)
                    .setHost(named.getHosts(0))
                    .build();
        }
    }

    private SmokeTestResult smokeTest(
            HypervisorConfig.Hyperv host, SmokeTestRequest request, Consumer<SmokeTestStep> progress)
            throws IOException {
        Path folder = Path.of(request.getOutputFolder());
        try (WireRecording recording = new WireRecording(host, folder, clock)) {
            return SmokeTestResult.newBuilder()
                    .addAllSteps(new RecordedSmokeTest(recording, progress).run(host, request.getChangeSettings()))
                    .setHost(recording.hostName())
                    .setRecords(folder.resolve(WireRecording.FILE).toString())
                    .build();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (HypervisorException e) {
            // The steps report their own failures, so this is about a file that the configuration names.
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    @Override
    public Inspected inspect(InspectionRequest request, Acceptances acceptances, InspectionRequest.Progress progress)
            throws IOException {
        return Inspections.ofHosts(request, acceptances, progress, clock);
    }

    @Override
    public Inspected replay(Path recording, Acceptances acceptances) throws IOException {
        return Inspections.ofRecording(recording, acceptances);
    }

    @Override
    public boolean selfTest(SelfTestPart part, Path config, Path outputFolder, Consumer<String> lines)
            throws IOException {
        // Tests supply an emulated machine through the class path.
        Supplier<LocalMachine> machine =
                () -> ServiceLoader.load(LocalMachine.class).findFirst().orElseGet(WindowsMachine::new);
        return new HostSelfTest(config, outputFolder, machine, lines).run(part);
    }

    @Override
    public String delegationScript(List<String> hosts, List<String> fileServers) {
        return DelegationScript.of(
                hosts.stream()
                        .map(each -> each.replaceFirst("^https://", "").replaceFirst(":\\d+$", ""))
                        .map(HypervisorHost::ofFullName)
                        .toList(),
                fileServers.stream().map(HypervisorHost::ofFullName).toList());
    }
}
