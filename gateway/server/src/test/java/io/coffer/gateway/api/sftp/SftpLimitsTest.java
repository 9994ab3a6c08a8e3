package io.coffer.gateway.api.sftp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.seal.Sealer;
import io.coffer.common.suite.Suite;
import io.coffer.gateway.MemoryGateways;
import io.coffer.gateway.access.identity.AccessKeys;
import io.coffer.gateway.access.identity.AccountKeys;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.Entities;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.api.bridge.S3Bridge;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.http.ClientInfo;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.Switch;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.channel.ChannelSubsystem;
import org.apache.sshd.client.config.hosts.HostConfigEntryResolver;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.SshConstants;
import org.apache.sshd.common.keyprovider.KeyIdentityProvider;
import org.apache.sshd.common.session.ConnectionService;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.common.util.buffer.ByteArrayBuffer;
import org.apache.sshd.core.CoreModuleProperties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.s3.DelegatingS3Client;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;

/** The memory that one SFTP client can take from a gateway, and the rights that it gets. */
@Tag(Suite.FEATURES)
class SftpLimitsTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @AutoClose
    private final MemoryGateways store = new MemoryGateways();

    private final MemoryGateways.Client s3 = store.newAccount("team");
    private final SshClient ssh = SshClient.setUpDefaultClient();
    private SftpServer server;

    @BeforeEach
    void start() throws IOException {
        s3.ok("PUT", "/box", "");
        server = new SftpServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                () -> HostKeys.ofCluster(new Sealer(new byte[32], new SecureRandom())),
                store.gateway.sftp());
        ssh.setHostConfigEntryResolver(HostConfigEntryResolver.EMPTY);
        ssh.setKeyIdentityProvider(KeyIdentityProvider.EMPTY_KEYS_PROVIDER);
        ssh.setServerKeyVerifier((_, _, _) -> true);
        CoreModuleProperties.SOCKET_RCVBUF.set(ssh, 64 << 10);
        CoreModuleProperties.WINDOW_SIZE.set(ssh, 1L << 30);
        ssh.start();
    }

    @AfterEach
    void stop() throws IOException {
        ssh.stop();
        server.close();
    }

    private ClientSession logIn() throws Exception {
        AccountKeys.NewKey key = store.gateway.accounts().createKey(s3.account.id(), "");
        ClientSession session =
                ssh.connect(key.accessKey(), server.address()).verify(PATIENCE).getSession();
        session.addPasswordIdentity(key.secretKey());
        session.auth().verify(PATIENCE);
        return session;
    }

    private static void send(ChannelSubsystem channel, int type, String name, Consumer<Buffer> rest)
            throws IOException {
        Buffer packet = new ByteArrayBuffer();
        packet.putByte((byte) type);
        packet.putInt(1);
        packet.putString(name);
        rest.accept(packet);
        Buffer framed = new ByteArrayBuffer();
        framed.putBytes(packet.getCompactData());
        channel.getInvertedIn().write(framed.getCompactData());
    }

    @Test
    void variablesOfTheEnvironmentAreNotKept() throws Exception {
        ClientSession session = logIn();
        CompletableFuture<Boolean> kept = new CompletableFuture<>();
        ChannelSubsystem channel = new ChannelSubsystem("sftp") {
            @Override
            public void handleSuccess() {
                kept.complete(true);
            }

            @Override
            public void handleFailure() {
                kept.complete(false);
            }
        };
        CoreModuleProperties.REQUEST_SUBSYSTEM_REPLY.set(session, false);
        session.getService(ConnectionService.class).registerChannel(channel);
        channel.open().verify(PATIENCE);

        Buffer request = session.createBuffer(SshConstants.SSH_MSG_CHANNEL_REQUEST);
        request.putUInt(channel.getRecipient());
        request.putString("env");
        request.putBoolean(true);
        request.putString("NAME");
        request.putString("value");
        session.writePacket(request);

        assertThat(kept).succeedsWithin(PATIENCE).isEqualTo(false);
    }

    @Test
    void aSessionWaitsWhileItsClientTakesNoData() throws Exception {
        s3.ok("PUT", "/box/file", "x".repeat(16_000));
        ClientSession session = logIn();
        ChannelSubsystem channel = session.createSubsystemChannel("sftp");
        channel.setOut(OutputStream.nullOutputStream());
        channel.open().verify(PATIENCE);
        session.getIoSession().suspendRead();

        // The file is opened and read until the answers exceed the buffers of the sockets, and then a folder is made.
        send(channel, 3, "/box/file", open -> open.putInt(1));
        for (int i = 0; i < 600; i++) {
            send(channel, 5, "1", read -> {
                read.putLong(0);
                read.putInt(16_000);
            });
        }
        send(channel, 14, "/box/done", _ -> {});
        channel.getInvertedIn().flush();

        Callable<Boolean> made = () -> s3.send("HEAD", "/box/done/", "").status() == 200;
        await().during(Duration.ofSeconds(3)).atMost(PATIENCE).failFast(made).until(() -> true);
        session.getIoSession().resumeRead();
        await().atMost(PATIENCE).until(made);
    }

    @Test
    void aClientThatTakesNoAnswersOfSshLosesItsConnection() throws Exception {
        ClientSession session = logIn();
        session.getIoSession().suspendRead();

        // Each refusal repeats the long type of the channel.
        assertThatThrownBy(() -> {
                    for (int i = 0; i < 1000; i++) {
                        Buffer open = session.createBuffer(SshConstants.SSH_MSG_CHANNEL_OPEN);
                        open.putString("x".repeat(30_000));
                        List.of(i, 1000, 1000).forEach(open::putInt);
                        session.writePacket(open).verify(PATIENCE);
                    }
                })
                .isInstanceOf(IOException.class);
    }

    @Test
    void manyOpenFoldersHoldFewEntries() throws Exception {
        AtomicInteger listed = new AtomicInteger();
        S3Client endless = new DelegatingS3Client(s3.bridged()) {
            @Override
            public ListObjectsV2Response listObjectsV2(ListObjectsV2Request request) {
                int count = Objects.requireNonNullElse(request.maxKeys(), 1000);
                listed.addAndGet(count);
                return ListObjectsV2Response.builder()
                        .isTruncated(false)
                        .contents(IntStream.range(0, count)
                                .mapToObj(i -> S3Object.builder()
                                        .key("f" + i)
                                        .size(0L)
                                        .lastModified(Instant.EPOCH)
                                        .eTag("e")
                                        .build())
                                .toList())
                        .build();
            }
        };
        Login login = new Login(store.gateway.sftp(), _ -> endless, "");
        try (SftpFiles files = new SftpFiles(
                endless, login, new SessionMemory(SessionMemory.Pools.of(512L << 20), Party.of(s3.account)))) {
            for (int i = 0; i < Handles.MAX_HANDLES; i++) {
                files.openFolder(new SftpPath("box", ""));
            }
        }

        assertThat(listed).hasValueBetween(1000, 2500);
    }

    @Test
    @Tag(Suite.CI)
    void aFlatProfileGivesUsersTheirRights() throws Exception {
        Identities identities = store.gateway.identities();
        Entities entities = identities.entities();
        User ann = entities.create(Caller.GATEWAY, new User(entities.newInfo(EntityKind.USER, s3.account.id(), "ann")));
        identities.passwords().set(Caller.GATEWAY, ann, "her password", false);
        AccessKeys.Issued key = identities
                .keys()
                .create(Caller.GATEWAY, s3.account.id(), ann.id(), new AccessKeys.Wanted("", "", "", "", "", 0, true));
        store.set("box", Switch.IAM_MODE, Choices.IamMode.FLAT);

        InetAddress client = InetAddress.getLoopbackAddress();
        SftpLogins logins = store.gateway.sftp().logins();
        for (S3Bridge.Proof proof : List.of(
                logins.withPassword(client, "ann@team", "her password"),
                logins.withPassword(client, key.key().accessKey(), key.secret()))) {
            S3Client hers = store.gateway
                    .bridge()
                    .client(new S3Bridge.Sender(
                            AuditEvent.Api.SFTP, new ClientInfo(new InetSocketAddress(client, 1), ""), proof));
            assertThat(hers.listObjectsV2(list -> list.bucket("box")).keyCount())
                    .isZero();
        }
    }
}
