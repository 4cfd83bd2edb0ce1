package io.drover.sim.hyperv;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.sim.hyperv.storage.Sharing;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;

/** A caller builds a VM with a disk and a TPM from nothing, and stops the service under it. */
class ScratchVmCallsTest extends HostsFixture {
    private static final String FOLDER = EmulatedHosts.SHARE + "\\scratch";
    private static final String DISK = FOLDER + "\\scratch.vhdx";
    private static final String GUARDIANS = Caller.WMI + "root/Microsoft/Windows/Hgs/";
    private static final String RESOURCE = "Msvm_ResourceAllocationSettingData";

    private Caller.Answer invoke(String uri, Map<String, String> selectors, String method, String parameters) {
        return hv1.send(Caller.envelope(
                uri + "/" + method,
                uri,
                selectors,
                "<p:" + method + "_INPUT xmlns:p=\"" + uri + "\">" + parameters + "</p:" + method + "_INPUT>"));
    }

    private long control(String method) {
        return invoke(Caller.CIMV2 + "Win32_Service", Map.of("Name", "vmms"), method, "")
                .returnValue();
    }

    /** Adds a resource, and returns it as the parent of the next. */
    private String add(String vm, String className, int type, String subType, String first, String second) {
        Caller.Answer answer = hv1.management(
                "AddResourceSettings",
                Caller.vm("AffectedConfiguration", "Msvm_ComputerSystem", vm)
                        + Caller.instance(
                                "ResourceSettings",
                                className,
                                "uint16 ResourceType " + type,
                                "string ResourceSubType Microsoft:Hyper-V:" + subType,
                                first,
                                second));
        String id = answer.first("Selector").orElseThrow().replace("\\", "\\\\");
        return "string Parent \\\\HV1\\root\\virtualization\\v2:" + className + ".InstanceID=\"" + id + "\"";
    }

    private String define() {
        String disk = Caller.instance(
                "VirtualDiskSettingData",
                "Msvm_VirtualHardDiskSettingData",
                "string Path " + DISK,
                "uint16 Type 3",
                "uint16 Format 3",
                "uint64 MaxInternalSize 16777216");
        Caller.JobOf first = Caller.job(hv1.service("Msvm_ImageManagementService", "CreateVirtualHardDisk", disk));
        Caller.JobOf second = Caller.job(hv1.service("Msvm_ImageManagementService", "CreateVirtualHardDisk", disk));
        advance(1);
        assertThat(hv1.state(first) + " " + hv1.state(second)).isEqualTo("7 10");
        String settings = Caller.instance(
                "SystemSettings",
                "Msvm_VirtualSystemSettingData",
                "string ConfigurationDataRoot " + FOLDER,
                "string VirtualSystemSubType Microsoft:Hyper-V:SubType:2");
        String vm = hv1.management("DefineSystem", settings).all("Selector").stream()
                .filter(each -> each.getAttribute("Name").equals("Name"))
                .map(Element::getTextContent)
                .findFirst()
                .orElseThrow();
        String controller =
                add(vm, RESOURCE, 6, "Synthetic SCSI Controller", "string ElementName a", "string Caption a");
        String drive = add(vm, RESOURCE, 17, "Synthetic Disk Drive", controller, "string AddressOnParent 0");
        var _ = add(
                vm,
                "Msvm_StorageAllocationSettingData",
                31,
                "Virtual Hard Disk",
                drive,
                "string HostResource[] " + DISK);
        return vm;
    }

    private void addTpm(String vm) {
        String id = Caller.text(
                hv1.query("SELECT * FROM Msvm_SecuritySettingData WHERE InstanceID LIKE 'Microsoft:" + vm + "%'")
                        .get(0),
                "InstanceID");
        String security = Caller.instance(
                "SecuritySettingData",
                "Msvm_SecuritySettingData",
                "string InstanceID " + id,
                "boolean TpmEnabled TRUE");
        assertThat(hv1.service("Msvm_SecurityService", "ModifySecuritySettings", security)
                        .returnValue())
                .as("without a key protector")
                .isEqualTo(32775);
        Element guardian =
                hv1.query(GUARDIANS, "SELECT * FROM MSFT_HgsGuardian").get(0);
        Caller.Answer made = invoke(
                GUARDIANS + "MSFT_HgsKeyProtector",
                Map.of(),
                "NewByGuardians",
                "<p:AllowUntrustedRoot>true</p:AllowUntrustedRoot><p:Owner xmlns:g=\"" + GUARDIANS
                        + "MSFT_HgsGuardian\">" + octets(guardian, "SigningCertificate", "g:SigningCertificate")
                        + "</p:Owner>");
        String protector = octets(made.xml(), "RawData", "p:KeyProtector");
        assertThat(hv1.service("Msvm_SecurityService", "SetKeyProtector", security + protector)
                        .returnValue())
                .isZero();
        assertThat(hv1.service("Msvm_SecurityService", "ModifySecuritySettings", security)
                        .returnValue())
                .isZero();
    }

    private static String octets(Element from, String property, String element) {
        return Caller.texts(from, property).stream()
                .map(each -> "<" + element + ">" + each + "</" + element + ">")
                .collect(Collectors.joining());
    }

    @Test
    void itRunsWithItsTpmAndItsRemovalIsNoLoss() {
        String vm = define();
        addTpm(vm);

        assertThat(hv1.requestState(vm, 2).returnValue()).isEqualTo(4096);
        advance(2);
        assertThat(hv1.requestState(vm, 3).returnValue()).isEqualTo(4096);
        advance(1);

        assertThat(hosts.truth().hosts(vm)).containsExactly("HV1");
        assertThat(hosts.resolve("HV1", FOLDER + "\\Virtual Machines\\" + vm + ".vmgs"))
                .content()
                .contains("tpm 1");
        hv1.management("DestroySystem", Caller.vm("AffectedSystem", "Msvm_ComputerSystem", vm));
        advance(2);
        assertThat(hv1.enabledState(vm)).isEmpty();
        assertThat(hosts.losses()).isEmpty();
    }

    @Test
    void aStoppedServiceClosesDefinitionsAndLeavesGuestsRunning() {
        var definition = hosts.resolve("HV1", EmulatedHosts.spec(1).folder() + "\\Virtual Machines\\" + VM + ".vmcx");

        assertThat(control("StopService")).isZero();
        advance(5);

        assertThat(hv1.query("SELECT * FROM Msvm_ComputerSystem")).isEmpty();
        assertThat(hosts.sharingOf(definition)).isEqualTo(Sharing.FREE);
        assertThat(hosts.truth().lastAt(VM)).contains(hosts.now());
        assertThat(control("StartService")).isZero();
        assertThat(hosts.sharingOf(definition)).isEqualTo(Sharing.READABLE);
        assertThat(control("StartService")).isEqualTo(10);
    }
}
