package io.coffer.metaserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.remote.RemoteMetadataClient;
import io.coffer.common.suite.Suite;
import io.coffer.metaserver.consensus.MemberStatus;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One of three metaservers comes back with an old copy of its directory, and so lacks entries that it has confirmed. */
@Tag(Suite.CLUSTER)
final class OldCopyOfMemberTest {
    private static final GroupId GROUP = new GroupId(1);

    @TempDir
    Path directory;

    /** After so many that the leader has deleted the beginning of its log, the member needs a checkpoint. */
    @ParameterizedTest
    @ValueSource(ints = {20, 400})
    void itGetsWhatItLacksAndCanStandInForAnother(int keys) throws Exception {
        try (MetaCluster cluster = new MetaCluster(directory, 1)) {
            for (int i = 0; i < 3; i++) {
                cluster.start(i);
            }
            cluster.awaitMembers(2, 0, 1, 2);
            try (RemoteMetadataClient client = cluster.client()) {
                MetaCluster.execute(client, GROUP, Servers.openPartitionCommand());
                int follower = neverLeading(cluster);
                Path copy = directory.resolve("copy");
                cluster.stop(follower);
                Servers.copy(cluster.directory(follower), copy);
                cluster.start(follower);
                for (int i = 0; i < keys; i++) {
                    MetaCluster.execute(client, GROUP, Servers.put("key-" + i, etag(i), WriteCondition.NONE));
                }
                awaitSameLogs(cluster);
                for (int i = 0; i < 3; i++) {
                    cluster.server(i).checkpoint();
                }

                cluster.stop(follower);
                cluster.start(follower, copy);

                awaitSameLogs(cluster);
                cluster.awaitMembers(2, 0, 1, 2);
                cluster.stop((follower + 1) % 3);
                MetaCluster.execute(client, GROUP, Servers.put("after", "that", WriteCondition.NONE));
                for (int i = 0; i < keys; i += 19) {
                    assertThat(MetaCluster.ask(client, GROUP, Servers.get("key-" + i))
                                    .version()
                                    .etag())
                            .isEqualTo(etag(i));
                }
            }
        }
    }

    /** Long, so that few entries fill a segment of the log. */
    private static String etag(int number) {
        return number + "e".repeat(4000);
    }

    /** The server that is to lead neither group: a new leader would not remember what it has confirmed. */
    private static int neverLeading(MetaCluster cluster) {
        List<Integer> leaders = await().atMost(Servers.PATIENCE)
                .until(
                        () -> List.of(cluster.leader(GroupId.SYSTEM), cluster.leader(GROUP)),
                        both -> !both.contains(-1) && !both.getFirst().equals(both.getLast()));
        return IntStream.range(0, 3)
                .filter(number -> !leaders.contains(number))
                .findFirst()
                .orElseThrow();
    }

    private static void awaitSameLogs(MetaCluster cluster) {
        await().atMost(Servers.PATIENCE).untilAsserted(() -> {
            List<MemberStatus> members = IntStream.range(0, 3)
                    .boxed()
                    .flatMap(number -> cluster.server(number).members().stream())
                    .filter(member -> member.group().equals(GROUP))
                    .toList();
            assertThat(members)
                    .hasSize(3)
                    .allMatch(member -> member.applied() == members.getFirst().applied());
        });
    }
}
