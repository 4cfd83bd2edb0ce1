package io.drover.sim.hypervadapter;

import static io.drover.sim.hypervadapter.TwoHosts.GUID;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.drover.hyperv.calls.HypervProblem;
import io.drover.model.vm.Need;
import io.drover.model.vm.VmSpec;
import io.drover.sim.hyperv.host.Fitting;
import io.drover.sim.hyperv.host.OtherHands;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A VM with a virtual TPM runs only where a guardian's keys are. */
@Tag("integration")
class GuardiansTest extends EstateFixture {
    @Test
    void aHostWithoutTheKeysIsKnownFromTheFirstSurvey() {
        running(Fitting.TPM);

        assertThat(lackOfHv2()).contains("lacks the key of its TPM");
        assertThat(management(site.one).survey(false).abilities().unread()).isEmpty();
        assertThat(objections()).containsExactly("KEY_MISSING");
        assertThat(smokeTest()).containsEntry("the guardians of TPMs", "2 certificates with a private key, for 1 VM");
    }

    @Test
    void thatHoldsEvenIfHypervsCheckDoesNotTryTheKey() {
        site.hosts.misbehave("HV1", Misbehaviour.CHECK_IGNORES_KEYS, true);
        running(Fitting.TPM);

        assertThat(objections()).isEmpty();
        assertThat(lackOfHv2()).isPresent();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStartThereNamesTheCauseWhicheverCodeTheHostGives(boolean isGeneral) {
        site.hosts.misbehave("HV2", Misbehaviour.KEY_ERROR_IS_GENERAL, isGeneral);
        running(Fitting.TPM);
        VmSpec spec = recorded();
        site.hosts.powerOff("HV1");

        assertThatThrownBy(() -> site.two.start(spec)).hasMessageContaining(HypervProblem.KEY_MISSING.cause());
    }

    @Test
    void withCopiedKeysItFailsOverAndKeepsItsGuardian() {
        hv2.equipment().copyKeysOf(hv1);
        running(Fitting.TPM);
        VmSpec spec = recorded();
        assertThat(lackOfHv2()).isEmpty();
        site.hosts.powerOff("HV1");

        site.two.start(spec);

        assertThat(surveyed(site.two).traits().needs()).isEqualTo(spec.traits().needs());
    }

    @Test
    void aVmWhoseGuardiansCannotBeReadIsNotTakenToNeedNone() {
        site.hosts.misbehave("HV1", Misbehaviour.NO_GUARDIAN_PROVIDER, true);
        running(Fitting.TPM);

        assertThat(management(site.one).survey(false).abilities().doubtAsOwner(recorded()))
                .isPresent();
    }

    @Test
    void aHostThatDoesNotSayWhichKeysItHasIsNotRuledOut() {
        site.hosts.misbehave("HV2", Misbehaviour.NO_GUARDIAN_PROVIDER, true);
        running(Fitting.TPM);

        assertThat(lackOfHv2()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void importedCertificatesCountWhetherOrNotTheyAreListed(boolean isUnlisted) {
        site.hosts.misbehave("HV2", Misbehaviour.COPIED_KEYS_UNLISTED, isUnlisted);
        hv2.equipment().copyKeysOf(hv1);
        new OtherHands(hv1, running(Fitting.TPM)).moveTo(hv2);
        await().atMost(LIMIT).until(() -> hv2.vm(GUID).isPresent());

        assertThat(surveyed(site.two).traits().needs()).anyMatch(need -> need.kind() == Need.Kind.GUARDIAN);
        assertThat(smokeTest(Emulated.config(site.hosts, "HV2", folder)).get("the guardians of TPMs"))
                .startsWith("4 certificates");
    }

    @Test
    void aHostWhoseCertificateStoreCannotBeReadIsNotRuledOut() {
        running(Fitting.TPM);
        hv2.nextFailures().answer("EnumKey", 5);

        assertThat(lackOfHv2()).isEmpty();
    }
}
