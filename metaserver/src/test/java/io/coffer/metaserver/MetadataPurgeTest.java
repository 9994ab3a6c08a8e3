package io.coffer.metaserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.io.RealFileSystem;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.reclaim.PlaintextTraces;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.consensus.CopyChoice;
import io.coffer.metaserver.consensus.CopySet;
import io.coffer.metaserver.machine.TestGroup;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MetadataPurgeTest {
    private static final String SMALL = "small plaintext that lies in a table";

    /** Large enough for a blob file. */
    private static final String LARGE = "large plaintext that lies in a blob file".repeat(100);

    private static final String KEPT = "content that stays beside it in its file".repeat(100);

    @TempDir
    Path directory;

    private static void put(MetaServer server, String key, String body) throws Exception {
        var _ = Servers.get(server.client()
                .submit(
                        Servers.GROUP,
                        Servers.request(),
                        new ObjectCommand.PutObject(
                                Servers.REF,
                                key,
                                TestGroup.OWNER,
                                TestGroup.ETAG,
                                body.length(),
                                null,
                                ObjectAttributes.EMPTY,
                                new Payload.Inline(StandardCharsets.US_ASCII.encode(body)),
                                WriteCondition.NONE,
                                Versioning.UNVERSIONED)));
    }

    private static void addCopy(MetaServer server, Path path) throws Exception {
        server.keepCopyIn(RealFileSystem.at(Files.createDirectories(path)));
        await().atMost(Servers.PATIENCE)
                .until(() -> server.copies().stream().noneMatch(copy -> copy.role() == CopySet.Role.BEHIND));
    }

    /** All files of a directory that is not in use, as one text. */
    private static String contentOf(Path root) throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                all.append(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return all.toString();
    }

    @Test
    void aDriveThatIsAddedAfterThePurgeGetsNoDeletedPlaintext() throws Exception {
        CopyChoice first = new CopyChoice(
                List.of(RealFileSystem.at(Files.createDirectories(directory.resolve("first")))), List.of());
        try (MetaServer server = MetaServer.open(Servers.config(), first, WallClock.SYSTEM, Ticker.SYSTEM)) {
            server.awaitLeaders(Servers.PATIENCE);
            Servers.openPartition(server.client());
            put(server, "small", SMALL);
            put(server, "large", LARGE);
            put(server, "kept", KEPT);
            server.checkpoint();
            put(server, "small", "replaced");
            put(server, "large", "replaced");
            server.checkpoint();
            addCopy(server, directory.resolve("before"));

            Calls calls = new Calls(server.client(), WallClock.SYSTEM, new Random());
            NamedValue<PlaintextTraces, MetadataUnavailableException> traces = PlaintextTraces.in(calls.systemGroup());
            MetadataPurge purge = server.purge(calls);
            var _ = traces.update(_ -> new PlaintextTraces(PlaintextTraces.Stage.REFERENCES, 1, 2, 0, Set.of()));
            assertThat(purge.run()).as("rows may still have plaintext").isEqualTo(Step.Progress.DONE);
            assertThat(traces.read().value().purged()).isEmpty();
            var _ = traces.update(_ -> new PlaintextTraces(PlaintextTraces.Stage.DELETIONS, 1, 2, 0, Set.of()));
            await().atMost(Servers.PATIENCE).until(() -> {
                var _ = purge.run();
                return traces.read().value().purged().contains(Servers.IDENTITY.node());
            });
            addCopy(server, directory.resolve("after"));
        }
        String before = contentOf(directory.resolve("before"));
        String after = contentOf(directory.resolve("after"));
        assertThat(Stream.of(SMALL, LARGE, KEPT).map(after::contains)).containsExactly(false, false, true);
        assertThat(Stream.of(SMALL, LARGE, KEPT).map(before::contains))
                .as("the checkpoint of a copy that could take over")
                .containsExactly(false, false, true);
    }
}
