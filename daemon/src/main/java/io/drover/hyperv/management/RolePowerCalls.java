package io.drover.hyperv.management;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.guests.VmPower;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.text.ShellWords;
import io.drover.model.windows.PowerAnswer.Course;
import io.drover.model.windows.PowerOrder;
import io.drover.model.windows.RoleState;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Stops a role of this host's Windows cluster, and brings it online here. See {@link HostManagement#changeRolePower}. Blocks. */
record RolePowerCalls(HostCalls calls, VmPower power) {

    /** The ShutdownAction with which the cluster takes a VM offline whose guest has shut down. The other fails the role. */
    private static final long GOES_OFFLINE = 0;

    /** The TimeOut of a call that does not wait for its effect, in seconds. */
    private static final int AT_ONCE = 0;

    Course change(PowerOrder order) {
        return switch (order.change()) {
            case SAVE -> save(order.group());
            case SHUT_DOWN -> shutDown(order.group());
            case START -> start(order.group());
        };
    }

    /** The parameter overrides the role's OfflineAction, which may be to turn the guest off. */
    private Course save(String group) {
        requireRunningHere(group);
        return begin(groupMethod(group, "TakeOfflineParams").bytes("Parameters", VmAction.SAVE.parameters()));
    }

    /** Asks the guest itself, because the cluster turns off a guest that refuses its shutdown, as a locked one does. */
    private Course shutDown(String group) {
        requireRunningHere(group);
        CimInstance resource =
                new RoleMigrations(calls).vmResource(group).orElseThrow(() -> refusal("its group holds no VM"));
        OptionalLong action = resource.embedded("PrivateProperties").stream()
                .map(own -> own.sint64("ShutdownAction"))
                .findFirst()
                .orElse(OptionalLong.empty());
        Optional<String> guid = ClusterCalls.guidOf(resource);
        if (action.isEmpty() || guid.isEmpty()) {
            throw refusal("Windows does not say whether it would take the guest's shutdown for a failure");
        } else if (action.getAsLong() != GOES_OFFLINE) {
            throw refusal("Windows would take the guest's shutdown for a failure; run: Get-ClusterResource "
                    + ShellWords.powerShell(ClusterCalls.name(resource)) + " | Set-ClusterParameter ShutdownAction 0");
        } else if (!power.askToShutDown(guid.get())) {
            throw refusal("its guest does not accept a shutdown");
        }
        return Course.ACCEPTED;
    }

    /** Windows gives a role that is off to another node when its own goes down. The move back is not live, because Hyper-V refuses that for such VMs. If somebody has started the role just before, it is saved and not turned off. */
    private Course start(String group) {
        Optional<CimInstance> found = read(group);
        RoleState state = found.map(RolePowerCalls::stateOf).orElse(RoleState.UNKNOWN);
        if (found.isEmpty() || state == RoleState.ONLINE) {
            return Course.NEEDLESS;
        } else if (state == RoleState.PENDING) {
            return Course.OPEN;
        } else if (!isHere(found.get())) {
            new ClusterCalls(calls).invoke(RoleMigrations.move(group, HostOffers.computer(calls), VmAction.SAVE));
            return Course.OPEN;
        }
        return begin(groupMethod(group, "BringOnline"));
    }

    private void requireRunningHere(String group) {
        if (read(group).filter(row -> stateOf(row).isMovable() && isHere(row)).isEmpty()) {
            throw refusal("it does not run on this host");
        }
    }

    private Course begin(CimInvocation.Builder method) {
        Optional<HypervisorException> fault = new ClusterCalls(calls).request(method.build());
        if (fault.isPresent()) {
            throw fault.get();
        }
        return Course.ACCEPTED;
    }

    private static CimInvocation.Builder groupMethod(String group, String method) {
        return CimInvocation.of(ClusterCalls.reference("MSCluster_ResourceGroup", group), method)
                .number("TimeOut", AT_ONCE)
                .number("Flags", 0);
    }

    /** Returns empty only if the cluster lists groups, and this one is not among them. */
    private Optional<CimInstance> read(String group) {
        List<CimInstance> all =
                new ClusterCalls(calls).list("SELECT Name,State,OwnerNode FROM MSCluster_ResourceGroup");
        if (all.isEmpty()) {
            throw refusal("the Windows cluster lists no groups");
        }
        return all.stream().filter(row -> ClusterCalls.name(row).equals(group)).findFirst();
    }

    private boolean isHere(CimInstance group) {
        return group.text("OwnerNode")
                .filter(HostOffers.computer(calls)::equalsIgnoreCase)
                .isPresent();
    }

    private static RoleState stateOf(CimInstance group) {
        return ClusterCodes.role(ClusterCodes.of(group, "State"));
    }

    private static HypervisorException refusal(String why) {
        return new HypervisorException(Kind.REFUSED, why, "Run Get-ClusterGroup on the host.");
    }
}
