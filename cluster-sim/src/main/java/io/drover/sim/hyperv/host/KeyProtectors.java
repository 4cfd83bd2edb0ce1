package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.repository.ProviderFault;
import io.drover.sim.hyperv.schema.Schema;
import io.drover.sim.hyperv.schema.SchemaClass;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The guardians of a host, and the key protectors of its VMs' TPMs. A protector's bytes differ at every start. */
final class KeyProtectors {
    private final EmulatedHost host;

    KeyProtectors(EmulatedHost host) {
        this.host = host;
    }

    void addTo(HostMethods methods) {
        methods.add("Msvm_SecurityService", "GetKeyProtector", this::protector);
        methods.add("MSFT_HgsKeyProtector", "ConvertToByRawBytes", this::parsed);
    }

    List<CimObject> objects(SchemaClass type) {
        requireProvider();
        boolean listsCopies = !host.misbehaviours().has(Misbehaviour.COPIED_KEYS_UNLISTED);
        return host.equipment().keys().stream()
                .filter(maker ->
                        type.name().equals("MSFT_HgsGuardian") && (listsCopies || maker.equals(host.hostName())))
                .map(this::guardian)
                .toList();
    }

    private void requireProvider() {
        if (host.misbehaviours().has(Misbehaviour.NO_GUARDIAN_PROVIDER)) {
            throw new ProviderFault(ProviderFault.INVALID_NAMESPACE, "There is no namespace " + Schema.GUARDIANS + ".");
        }
    }

    private CimObject guardian(String maker) {
        return new CimObject(host.schema().get(Schema.GUARDIANS, "MSFT_HgsGuardian"))
                .with("EncryptionCertificate", octets("encryption " + maker))
                .with("HasPrivateSigningKey", host.equipment().keys().contains(maker))
                .with("Name", "UntrustedGuardian")
                .with("SigningCertificate", octets("signing " + maker));
    }

    private Map<String, Object> protector(CimObject target, Map<String, Object> inputs) {
        String id = HostMethods.read(host, Fittings.SECURITY, inputs.getOrDefault("SecuritySettingData", ""))
                .text("InstanceID");
        Vm vm = host.vms().stream()
                .filter(each -> each.resources(Fittings.SECURITY).stream()
                        .anyMatch(settings -> settings.text("InstanceID").equalsIgnoreCase(id)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no such settings"));
        return MethodResult.done("KeyProtector", octets(vm.processId + " " + String.join(" ", vm.guardians)));
    }

    private Map<String, Object> parsed(CimObject target, Map<String, Object> inputs) {
        requireProvider();
        StringBuilder text = new StringBuilder();
        HostMethods.list(inputs, "Bytes").forEach(octet -> text.append((char) ((Long) octet).intValue()));
        List<CimObject> guardians = Stream.of(text.toString().split(" ", -1))
                .skip(1)
                .map(this::guardian)
                .toList();
        if (guardians.isEmpty()) {
            throw new IllegalArgumentException("no key protector");
        }
        return MethodResult.done(
                "cmdletOutput",
                new CimObject(target.type())
                        .with("Owner", guardians.get(0))
                        .with("Guardians", guardians.subList(1, guardians.size())));
    }

    private static List<Long> octets(String text) {
        return text.chars().asLongStream().boxed().toList();
    }
}
