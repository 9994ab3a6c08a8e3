package io.coffer.gateway.api.sftp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.gateway.MemoryGateways;
import io.coffer.gateway.access.share.MemoryLease;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.api.bridge.S3Bridge;
import io.coffer.gateway.api.files.FileEntry;
import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.http.ClientInfo;
import io.coffer.gateway.core.sender.Identity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sessions count their buffers, and give the same results without them. */
@Tag(Suite.FEATURES)
class SessionMemoryTest {
    private static final long LARGE_HEAP = 512L << 20;

    @AutoClose
    private final MemoryGateways store = new MemoryGateways();

    private final MemoryGateways.Client s3 = store.newAccount("team");

    private SftpFiles session(SessionMemory.Pools pools) {
        Identity identity = new Identity.Signed(s3.account, "key");
        ClientInfo peer = new ClientInfo(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1), null);
        S3Bridge.Sender sender = new S3Bridge.Sender(AuditEvent.Api.SFTP, peer, () -> identity);
        return new SftpFiles(
                store.gateway.bridge().client(sender),
                new Login(
                        store.gateway.sftp(),
                        variation -> store.gateway.bridge().client(sender, variation),
                        "ann"),
                new SessionMemory(pools, Party.of(s3.account)));
    }

    private static long held(SessionMemory.Pools pools) {
        return pools.buffers().metrics().value("coffer.request.memory.bytes");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, LARGE_HEAP})
    void filesAreReadInAnyOrder(long heap) throws IOException {
        String text = IntStream.range(0, 1500).mapToObj(Integer::toString).collect(Collectors.joining());
        s3.ok("PUT", "/box", "");
        s3.ok("PUT", "/box/file", text);
        SessionMemory.Pools pools = SessionMemory.Pools.of(heap);
        try (SftpFiles files = session(pools)) {
            String first = files.openForReading(new SftpPath("box", "file"));
            String second = files.openForReading(new SftpPath("box", "file"));
            for (String handle : List.of(first, second, first)) {
                for (int offset : List.of(100, 200, 3000, 50, text.length() - 100)) {
                    assertThat(files.read(handle, offset, 100))
                            .asString(StandardCharsets.UTF_8)
                            .isEqualTo(text.substring(offset, offset + 100));
                }
            }
            assertThat(held(pools)).isEqualTo(heap == 0 ? 0 : 4L * text.length());
        }
        assertThat(held(pools)).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PUT", "DELETE"})
    void aDownloadThatStartsAnotherRequestKeepsItsVersion(String method) throws IOException {
        String text = IntStream.range(0, 1500).mapToObj(Integer::toString).collect(Collectors.joining());
        s3.ok("PUT", "/box", "");
        s3.ok("PUT", "/box?versioning", "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>");
        s3.ok("PUT", "/box/file", text);
        try (SftpFiles files = session(SessionMemory.Pools.of(0))) {
            String handle = files.openForReading(new SftpPath("box", "file"));
            files.read(handle, 3000, 100);
            s3.ok(method, "/box/file", method.equals("PUT") ? "newer" : "");
            for (int offset : List.of(2000, 7, text.length() - 100)) {
                assertThat(files.read(handle, offset, 100))
                        .asString(StandardCharsets.UTF_8)
                        .isEqualTo(text.substring(offset, offset + 100));
            }

            s3.ok(
                    "PUT",
                    "/box?policy",
                    MemoryGateways.policy(
                            "{'Effect':'Deny','Principal':'*','Action':'s3:GetObject','Resource':'arn:aws:s3:::box/*'}"));
            assertThatThrownBy(() -> files.read(handle, 0, 100))
                    .isInstanceOfSatisfying(
                            FileException.class, e -> assertThat(e.reason()).isEqualTo(FileException.Reason.DENIED));
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {0, LARGE_HEAP})
    void aFolderOfSeveralPagesIsRenamedAndListed(long heap) throws IOException {
        List<String> names =
                IntStream.range(100, 240).mapToObj(Integer::toString).toList();
        s3.ok("PUT", "/box", "");
        names.forEach(name -> s3.ok("PUT", "/box/old/" + name, ""));
        SessionMemory.Pools pools = SessionMemory.Pools.of(heap);
        try (SftpFiles files = session(pools)) {
            files.rename(new SftpPath("box", "old"), new SftpPath("box", "new"), false);
            String folder = files.openFolder(new SftpPath("box", "new"));
            assertThat(held(pools) > 0).isEqualTo(heap > 0);
            List<FileEntry> listed = new ArrayList<>();
            for (List<FileEntry> next = files.nextEntries(folder); !next.isEmpty(); next = files.nextEntries(folder)) {
                listed.addAll(next);
            }
            assertThat(listed).map(FileEntry::name).isEqualTo(names);
            assertThat(held(pools)).isZero();
        }
    }

    @Test
    void aChannelTakesOnlyItsWindowUntilItHasMemoryForAWideOne() throws IOException {
        SessionMemory.Pools pools = SessionMemory.Pools.of(LARGE_HEAP);
        SessionMemory memory = new SessionMemory(pools, Party.of(s3.account));
        byte[] sent = new byte[ChannelInput.NARROW_BYTES + 2000];
        new Random(1).nextBytes(sent);
        AtomicLong granted = new AtomicLong();
        try (ChannelInput input = new ChannelInput(granted::addAndGet)) {
            input.receive(sent, 0, ChannelInput.NARROW_BYTES);
            assertThat(input.readNBytes(1000)).isEqualTo(Arrays.copyOf(sent, 1000));
            input.receive(sent, ChannelInput.NARROW_BYTES, 1000);
            try (MemoryLease _ = memory.tryBuffer(LARGE_HEAP / 8 * 3 / 4)) {
                input.widen(memory);
                assertThatThrownBy(() -> input.receive(sent, 0, 1)).hasMessageContaining("more than its window");
                try (MemoryLease ofOther =
                        pools.buffers().tryHold(new Party("other", ""), SessionMemory.WINDOW_BYTES)) {
                    assertThat(ofOther).isNotNull();
                }
            }

            input.widen(memory);
            input.receive(sent, sent.length - 1000, 1000);
            assertThat(input.readNBytes(sent.length - 1000)).isEqualTo(Arrays.copyOfRange(sent, 1000, sent.length));
            assertThat(granted).hasValueGreaterThan(SessionMemory.WINDOW_BYTES - ChannelInput.NARROW_BYTES);
            assertThat(held(pools)).isEqualTo(SessionMemory.WINDOW_BYTES);
        }
        assertThat(held(pools)).isZero();
    }

    @Test
    void theLastOfTheSessionsThatWouldWaitForEachOtherIsToldAtOnce() throws Exception {
        // The share has three turns of 8 MiB.
        SessionMemory.Pools pools = SessionMemory.Pools.of(0);
        SessionMemory first = new SessionMemory(pools, Party.of(s3.account));
        SessionMemory second = new SessionMemory(pools, Party.of(s3.account));
        assertThat(first.changeUploads(16 << 20)).isTrue();
        assertThat(second.changeUploads(8 << 20)).isTrue();
        FutureTask<Boolean> grown = new FutureTask<>(() -> first.changeUploads(8 << 20));
        Thread.ofVirtual().start(grown);
        await().until(() -> pools.uploads().metrics().value("coffer.admission.waiting") == 1);

        assertThat(second.changeUploads(8 << 20)).isFalse();
        second.releaseUploads(16 << 20);

        assertThat(grown.get()).isTrue();
        assertThat(first.changeUploads(8 << 20)).as("beyond the whole share").isFalse();
        first.releaseUploads(32 << 20);
        assertThat(pools.uploads().metrics().value("coffer.admission.running")).isZero();
    }
}
