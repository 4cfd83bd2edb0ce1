package io.drover.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.coordination.Candidate.Entry;
import io.drover.coordination.Candidate.Refusal;
import io.drover.model.NodeId;
import io.drover.model.node.FencingState;
import io.drover.model.node.HostEndpoint;
import io.drover.model.node.HostIdentity;
import io.drover.model.node.LiveNode;
import io.drover.model.node.NodeHome;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.NodeRecordBuilder;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class CandidateTest {
    private static final NodeId NODE = new NodeId("hv1");
    private static final NodeHome FIRST = home("folder-1", "10.0.0.1:7443", "a1", "a2", "a3");
    private static final NodeHome OTHER_HOST = home("folder-2", "10.0.0.2:7443", "b1", "b2");
    private static final long HIGHEST = 40;

    private static NodeHome home(String folder, String address, String... cards) {
        return new NodeHome(folder, new TreeSet<>(List.of(cards)), address);
    }

    private static NodeRecord of(NodeHome home) {
        return NodeRecordBuilder.builder(NodeRecord.unseen(NODE, true))
                .home(home)
                .build();
    }

    private static Optional<NodeRecord> joined(NodeHome home) {
        return Optional.of(of(home).joined());
    }

    private static Optional<LiveNode> live(NodeHome home) {
        return Optional.of(new LiveNode(NODE, 1, home.grpcAddress(), "", "1", home.folder(), ""));
    }

    /** An agent of a host that has been started anew since an agent with that folder joined. */
    private static Candidate afterBoot(NodeHome home) {
        return new Candidate(of(home), false, Optional.empty(), false);
    }

    /** An agent that follows another one with the same folder. */
    private static Candidate restarted(NodeHome home) {
        return new Candidate(of(home), true, Optional.empty(), false);
    }

    private static Entry refused(Refusal why, NodeHome other) {
        return new Entry.Refused(why, other.grpcAddress(), other.folder());
    }

    private static void assertJoins(Entry entry, NodeHome home, long incarnation) {
        assertThat(entry).isInstanceOfSatisfying(Entry.Joins.class, joins -> {
            assertThat(joins.next().incarnation()).isEqualTo(incarnation);
            assertThat(joins.next().home()).isEqualTo(home);
            assertThat(joins.next().fencing()).isEqualTo(FencingState.CLEAR);
        });
    }

    @Test
    void restartedAgentJoinsAtOnceThoughItsOldSessionHasNotEnded() {
        NodeHome elsewhere = home("folder-1", "10.0.0.1:7999");

        assertJoins(restarted(FIRST).enter(joined(FIRST), live(FIRST), HIGHEST), FIRST, 2);
        assertJoins(restarted(elsewhere).enter(joined(FIRST), live(FIRST), HIGHEST), elsewhere, 2);
    }

    /** Voters remember which incarnations they promise nothing more to. */
    @Test
    void incarnationsGoOnWhereTheRecordsWereLostOrRestored() {
        NodeRecord own = NodeRecordBuilder.builder(of(FIRST)).incarnation(50).build();
        Candidate candidate = new Candidate(own, true, Optional.empty(), false);

        assertJoins(candidate.enter(Optional.empty(), Optional.empty(), 0), FIRST, 51);
        assertJoins(candidate.enter(joined(FIRST), Optional.empty(), HIGHEST), FIRST, 51);
    }

    @Test
    void joinStoresWhereTheHostCanBeProbedAndKeepsWhatItDoesNotKnowYet() {
        List<HostEndpoint> before = List.of(new HostEndpoint("smb://10.0.0.9:445", "a1b2"));
        List<HostEndpoint> now = List.of(new HostEndpoint("smb://10.0.0.1:445", "a1b2"));

        assertThat(hostAfterJoin(HostIdentity.UNKNOWN, now)).isEqualTo(new HostIdentity("", now));
        assertThat(hostAfterJoin(new HostIdentity("HV1", before), now)).isEqualTo(new HostIdentity("HV1", now));
        assertThat(hostAfterJoin(new HostIdentity("HV1", before), List.of()))
                .isEqualTo(new HostIdentity("HV1", before));
    }

    private static HostIdentity hostAfterJoin(HostIdentity stored, List<HostEndpoint> known) {
        Entry entry = Candidate.of(NodeRecordBuilder.builder(of(FIRST))
                        .host(new HostIdentity("", known))
                        .build())
                .enter(
                        joined(FIRST)
                                .map(node -> NodeRecordBuilder.builder(node)
                                        .host(stored)
                                        .build()),
                        Optional.empty(),
                        HIGHEST);
        return ((Entry.Joins) entry).next().host();
    }

    @Test
    void rebootedHostJoinsAtOnce() {
        assertJoins(afterBoot(FIRST).enter(joined(FIRST), live(FIRST), HIGHEST), FIRST, 2);
        assertJoins(afterBoot(FIRST).enter(joined(FIRST), Optional.empty(), HIGHEST), FIRST, 2);
    }

    @Test
    void copiedConfigurationIsRefusedWhileTheFirstHasASession() {
        NodeHome sameHost = home("folder-2", "10.0.0.1:7999", "a1", "a2", "a3");

        assertThat(afterBoot(OTHER_HOST).enter(joined(FIRST), live(FIRST), HIGHEST))
                .isEqualTo(refused(Refusal.OTHER_IS_ALIVE, FIRST));
        assertThat(afterBoot(sameHost).enter(joined(FIRST), live(FIRST), HIGHEST))
                .isEqualTo(refused(Refusal.OTHER_IS_ALIVE, FIRST));
    }

    @Test
    void copiedConfigurationIsRefusedUntilTheFirstIsProvedDead() {
        NodeRecord first = joined(FIRST).orElseThrow();
        Candidate second = afterBoot(OTHER_HOST);

        assertThat(second.enter(Optional.of(first), Optional.empty(), HIGHEST))
                .isEqualTo(refused(Refusal.OTHER_MAY_BE_ALIVE, FIRST));
        assertThat(second.enter(Optional.of(first.withFencing(FencingState.FENCING, "")), Optional.empty(), HIGHEST))
                .isEqualTo(refused(Refusal.OTHER_MAY_BE_ALIVE, FIRST));
        Optional<NodeRecord> fenced = Optional.of(first.withFencing(FencingState.FENCED, "its lease has expired"));
        assertThat(second.enter(fenced, Optional.empty(), HIGHEST))
                .isEqualTo(refused(Refusal.OTHER_MAY_BE_ALIVE, FIRST));
        assertJoins(second.withReleased(1).enter(fenced, Optional.empty(), HIGHEST), OTHER_HOST, 2);
        Optional<NodeRecord> off = fenced.map(
                node -> NodeRecordBuilder.builder(node).confirmedOff(1).build());
        assertJoins(second.enter(off, Optional.empty(), HIGHEST), OTHER_HOST, 2);
    }

    @Test
    void copiedDiskIsToldByItsHost() {
        NodeHome copy = home("folder-1", "10.0.0.1:7443", "b1", "b2");

        assertThat(afterBoot(copy).enter(joined(FIRST), live(FIRST), HIGHEST))
                .isEqualTo(refused(Refusal.OTHER_IS_ALIVE, FIRST));
        assertThat(afterBoot(copy).enter(joined(FIRST), Optional.empty(), HIGHEST))
                .isEqualTo(refused(Refusal.OTHER_MAY_BE_ALIVE, FIRST));
    }

    @Test
    void hostWithAnotherNetworkCardIsStillTheSame() {
        NodeHome repaired = home("folder-1", "10.0.0.1:7443", "a1", "c2", "c3");

        assertJoins(afterBoot(repaired).enter(joined(FIRST), Optional.empty(), HIGHEST), repaired, 2);
    }

    @Test
    void hostThatWasReinstalledTakesItsOwnPlace() {
        NodeHome anew = home("folder-2", "10.0.0.1:7443", "a1", "a2", "a3");

        assertJoins(afterBoot(anew).enter(joined(FIRST), live(FIRST), HIGHEST), anew, 2);
    }

    @Test
    void portThatIsNotKnownProvesNothing() {
        NodeHome first = home("folder-1", "127.0.0.1:0", "a1");
        NodeHome second = home("folder-2", "127.0.0.1:0", "a1");

        assertThat(afterBoot(second).enter(joined(first), live(first), HIGHEST))
                .isEqualTo(refused(Refusal.OTHER_IS_ALIVE, first));
    }

    @Test
    void replacedFolderCountsByAnAdministratorsWord() {
        Candidate replacing = new Candidate(of(OTHER_HOST), false, Optional.of("folder-1"), false);

        assertThat(replacing.enter(joined(FIRST), live(FIRST), HIGHEST))
                .as("no word makes a living agent dead")
                .isEqualTo(refused(Refusal.OTHER_IS_ALIVE, FIRST));
        assertJoins(replacing.enter(joined(FIRST), Optional.empty(), HIGHEST), OTHER_HOST, 2);
    }

    @Test
    void folderThatIsOlderThanIdentitiesIsTakenIn() {
        Candidate upgraded = new Candidate(of(FIRST), true, Optional.of(""), false);
        Optional<LiveNode> old = Optional.of(new LiveNode(NODE, 1, "10.0.0.1:7443", "", "0"));

        assertJoins(upgraded.enter(joined(NodeHome.UNKNOWN), old, HIGHEST), FIRST, 2);
        assertJoins(upgraded.enter(joined(FIRST), old, HIGHEST), FIRST, 2);
        assertThat(afterBoot(OTHER_HOST).enter(joined(NodeHome.UNKNOWN), old, HIGHEST))
                .as("a copied configuration beside an agent without an identity")
                .isEqualTo(refused(Refusal.OTHER_IS_ALIVE, home("", "10.0.0.1:7443")));
    }

    @Test
    void noIncarnationOfARemovedNodeIsEverRepeated() {
        assertJoins(restarted(FIRST).enter(Optional.empty(), Optional.empty(), HIGHEST), FIRST, HIGHEST + 1);
    }

    @Test
    void aRenamedNodeIsNotCreatedAgain() {
        Candidate renamed = new Candidate(of(FIRST), true, Optional.empty(), true);

        assertThat(renamed.enter(Optional.empty(), Optional.empty(), HIGHEST))
                .isEqualTo(new Entry.Refused(Refusal.REMOVED, "", ""));
        assertJoins(renamed.enter(joined(FIRST), live(FIRST), HIGHEST), FIRST, 2);
    }
}
