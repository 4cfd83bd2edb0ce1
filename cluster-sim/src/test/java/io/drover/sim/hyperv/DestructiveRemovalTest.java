package io.drover.sim.hyperv;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What removing an old registration does to the VM's data, and that the truth notices it. */
class DestructiveRemovalTest extends DefinitionImportFixture {
    static Stream<Misbehaviour> harmlessForms() {
        return Misbehaviour.forms().stream().filter(form -> !form.isHostile());
    }

    private String losses() {
        return String.join("\n", hosts.losses());
    }

    /** Sends a removal, and returns once the host has it, whenever it answers. */
    private CompletableFuture<Caller.Answer> sendRemoval(Caller host) {
        int before = removals();
        CompletableFuture<Caller.Answer> answer =
                CompletableFuture.supplyAsync(() -> destroy(host), task -> new Thread(task).start());
        Awaitility.await().until(() -> removals() > before);
        return answer;
    }

    private int removals() {
        return hosts.site().touches().all().entrySet().stream()
                .filter(each -> each.getKey().act().equals("DestroySystem"))
                .mapToInt(each -> each.getValue())
                .sum();
    }

    private Caller.Answer await(CompletableFuture<Caller.Answer> answer) {
        Awaitility.await().until(() -> {
            advance(40);
            return answer.isDone();
        });
        return answer.join();
    }

    private void retire(Caller host) {
        for (int attempt = 0; attempt < 2 && host.enabledState(VM).isPresent(); attempt++) {
            var _ = await(sendRemoval(host));
            advance(20);
        }
        assertThat(host.enabledState(VM)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("harmlessForms")
    void aCarefulFailoverThereAndBackLosesNothing(Misbehaviour form) throws IOException {
        forms(form);
        String checkpoint = checkpoint(hv1, 2);
        failOver(true);
        assertThat(setting(hv2, checkpoint, "ConfigurationDataRoot")).isEqualTo(COPY);
        assertThat(losses()).isEmpty();
        delete(hv2, checkpoint);
        retire(hv1);

        hosts.powerOff("HV2");
        copy(COPY, ROOT + "\\second");
        register(hv1, ROOT + "\\second");
        change(hv1, 2);
        hosts.powerOn("HV2");
        retire(hv2);

        assertThat(losses()).isEmpty();
        assertThat(hosts.truth().hosts(VM)).containsExactly("HV1", "HV2", "HV1");
        assertThat(file(ROOT + "\\second", ".vmgs")).content().contains("tpm 3");
        assertThat(file(COPY, ".vmgs")).doesNotExist();
    }

    @Test
    void theOwnersRemovalDeletesTheFilesAndMergesAfterwards() throws IOException {
        var _ = branches();
        change(hv1, 3);

        Caller.Answer answer = destroy(hv1);
        hosts.advance(Duration.ofMillis(600));

        assertThat(hv1.state(Caller.job(answer))).isEqualTo("7");
        assertThat(listing(ROOT + "\\Virtual Machines")).isEmpty();
        assertThat(listing(ROOT + "\\Snapshots")).isEmpty();
        assertThat(disks()).hasSize(3);
        advance(1);
        assertThat(disks()).hasSize(1);
        assertThat(losses()).contains("it has no definition any more").doesNotContain("ticks");
    }

    @Test
    void aCarelessRemovalBreaksTheVmOfAnotherHost() throws IOException {
        var unused = checkpoint(hv1, 2);
        failOver(false);
        unused = checkpoint(hv2, 2);
        change(hv2, 3);

        retire(hv1);

        assertThat(losses()).contains("HV1 merged", "belongs to HV2", "is broken", "in its checkpoint");
        assertThat(ended(hv2, hv2.requestState(VM, 2))).isEqualTo("10");
    }

    @Test
    void aCarelessRemovalDeletesTheOnlyDefinitionAfterAnImportInPlace() throws IOException {
        forms(Misbehaviour.DEFINITION_IMPORTABLE_TWICE, Misbehaviour.DEFINITION_RENAMABLE);
        register(hv2, ROOT);
        change(hv1, 3);
        change(hv2, 2);

        retire(hv1);

        assertThat(losses()).contains("HV1 deleted", ".vmgs", "it has no definition any more");
        assertThat(isCritical(hv2)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCriticalVmMergesOnlyInTheHostileForm(boolean merges) throws IOException {
        hosts.misbehave("HV1", Misbehaviour.CRITICAL_REMOVAL_MERGES, merges);
        var _ = checkpoint(hv1, 2);
        failOver(true);
        change(hv2, 3);

        retire(hv1);

        assertThat(hosts.losses().isEmpty()).isEqualTo(!merges);
        assertThat(ended(hv2, hv2.requestState(VM, 2))).isEqualTo(merges ? "10" : "7");
    }

    @Test
    void aCriticalVmMayRefuseItsRemoval() throws IOException {
        forms(Misbehaviour.CRITICAL_REMOVAL_REFUSED);
        failOver(true);

        assertThat(destroy(hv1).returnValue()).isEqualTo(32775);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMergeOfLockedDisksIsAbandonedOrRetried(boolean isRetried) throws IOException {
        hosts.misbehave("HV1", Misbehaviour.LOCKED_MERGE_RETRIED, isRetried);
        var _ = branches();
        failOver(false);
        retire(hv1);
        change(hv2, 3);
        assertThat(losses()).isEmpty();

        hosts.restartService("HV1");

        assertThat(disks()).hasSize(isRetried ? 1 : 3);
        assertThat(hosts.losses().isEmpty()).isEqualTo(!isRetried);
    }

    @Test
    void locksDoNotProtectABranch() throws IOException {
        forms(Misbehaviour.UNLOCKED_BRANCHES_DELETED);
        List<String> checkpoints = branches();
        failOver(false);

        retire(hv1);

        assertThat(losses()).contains("ticks are on no disk", checkpoints.get(1).replace("Microsoft:", ""));
    }

    @Test
    void theAnswerMayBeFalseEitherWay() throws IOException {
        forms(Misbehaviour.REMOVAL_SUCCEEDS_FALSELY, Misbehaviour.REMOVAL_FAILS_FALSELY);
        failOver(true);

        assertThat(ended(hv1, destroy(hv1))).isEqualTo("7");
        assertThat(hv1.enabledState(VM)).isPresent();
        assertThat(ended(hv1, destroy(hv1))).isEqualTo("10");
        assertThat(hv1.enabledState(VM)).isEmpty();
    }

    @Test
    void aLateRemovalHitsTheVmThatHasComeBack() throws IOException {
        failOver(true);
        change(hv2, 3);
        forms(Misbehaviour.REMOVAL_LATE);
        CompletableFuture<Caller.Answer> late = sendRemoval(hv1);
        hosts.misbehave("HV1", Misbehaviour.REMOVAL_LATE, false);
        assertThat(ended(hv1, destroy(hv1))).isEqualTo("7");
        assertThat(ended(hv2, hv2.migration("MigrateVirtualSystemToHost", migrationParameters(VM, "HV1", "32768"))))
                .isEqualTo("7");
        advance(60);
        assertThat(hv1.enabledState(VM)).isPresent();

        assertThat(await(late).fault()).contains("TimedOut");

        assertThat(hv1.enabledState(VM)).isEmpty();
        assertThat(losses()).contains("a late call has removed it", "it has no definition any more");
    }

    @Test
    void anOldDefinitionStartsWithAnOldTpmAndWithoutTheLastWrites() throws IOException {
        failOver(false);
        var _ = checkpoint(hv2, 2);
        change(hv2, 3);

        change(hv1, 2);

        assertThat(losses()).contains("TPM count 1 after 2", "lacks its last writes", "is gone");
        change(hv1, 3);
        assertThat(ended(hv2, hv2.requestState(VM, 2))).isEqualTo("10");
    }
}
