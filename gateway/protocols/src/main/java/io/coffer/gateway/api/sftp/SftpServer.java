package io.coffer.gateway.api.sftp;

import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.unit.MemoryBudget;
import io.coffer.gateway.access.encryption.ObjectEncryption;
import io.coffer.gateway.access.request.RequestIds;
import io.coffer.gateway.api.bridge.S3Bridge;
import io.coffer.gateway.core.audit.AuditLog;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.Allowances;
import io.coffer.gateway.store.object.ObjectService;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.KeyPair;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.apache.sshd.common.AttributeRepository;
import org.apache.sshd.common.cipher.BuiltinCiphers;
import org.apache.sshd.common.compression.BuiltinCompressions;
import org.apache.sshd.common.file.nonefs.NoneFileSystemFactory;
import org.apache.sshd.common.io.nio2.Nio2ServiceFactoryFactory;
import org.apache.sshd.common.mac.BuiltinMacs;
import org.apache.sshd.common.signature.BuiltinSignatures;
import org.apache.sshd.common.util.threads.NoCloseExecutor;
import org.apache.sshd.core.CoreModuleProperties;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.auth.password.UserAuthPasswordFactory;
import org.apache.sshd.server.auth.pubkey.UserAuthPublicKeyFactory;
import org.apache.sshd.server.channel.ChannelSession;
import org.apache.sshd.server.command.Command;
import org.apache.sshd.server.forward.RejectAllForwardingFilter;
import org.apache.sshd.server.subsystem.SubsystemFactory;

/** An SSH server that offers SFTP and nothing else: no shell, no commands, no forwarding and no local file. Thread-safe. */
public final class SftpServer implements AutoCloseable, Measured {

    /** Connections and their sessions together, within the standard memory budget. */
    private static final int PLACES = 256;

    private static final Duration LOGIN_TIME = Duration.ofMinutes(1);
    private static final Duration IDLE_TIME = Duration.ofMinutes(10);

    private static final AttributeRepository.AttributeKey<List<KeyPair>> HOST_KEYS =
            new AttributeRepository.AttributeKey<>();

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final SshServer ssh = SshServer.setUpDefaultServer();
    private final MetricSet metrics = new MetricSet();

    /** The dependencies of the server. */
    public record Dependencies(
            S3Bridge bridge,
            SftpLogins logins,
            ObjectService objects,
            BucketService buckets,
            Allowances allowances,
            ObjectEncryption encryption,
            RequestIds ids,
            AuditLog audit,
            InstantSource clock) {}

    /** Opens the port. Each connection keeps the host keys with which it began. */
    public SftpServer(InetSocketAddress address, Supplier<List<KeyPair>> hostKeys, Dependencies dependencies)
            throws IOException {
        SshConnections connections = new SshConnections(dependencies, (int) MemoryBudget.PROCESS.buffers(PLACES));
        SessionMemory.Pools memory = SessionMemory.Pools.of(Runtime.getRuntime().maxMemory());
        metrics.include(connections);
        metrics.include(memory);
        ssh.setHost(address.getHostString());
        ssh.setPort(address.getPort());
        ssh.setKeyPairProvider(session ->
                session == null ? hostKeys.get() : session.computeAttributeIfAbsent(HOST_KEYS, _ -> hostKeys.get()));
        // Logins wait for the metadata and for hashes, which would stall the library's few threads.
        ssh.setIoServiceFactoryFactory(new Nio2ServiceFactoryFactory(() -> new NoCloseExecutor(threads)));
        ssh.addSessionListener(connections);
        ssh.setUserAuthFactories(List.of(UserAuthPublicKeyFactory.INSTANCE, UserAuthPasswordFactory.INSTANCE));
        ssh.setPasswordAuthenticator(connections::checkPassword);
        ssh.setPublickeyAuthenticator(connections::checkKey);
        SshMemory.bound(ssh, IDLE_TIME);
        ssh.setForwardingFilter(RejectAllForwardingFilter.INSTANCE);
        ssh.setFileSystemFactory(NoneFileSystemFactory.INSTANCE);
        ssh.setSubsystemFactories(List.of(new SubsystemFactory() {
            @Override
            public String getName() {
                return "sftp";
            }

            @Override
            public Command createSubsystem(ChannelSession channel) throws IOException {
                S3Bridge.Sender sender = connections.senderOf(channel.getSession());
                Login login = new Login(
                        dependencies,
                        variation -> dependencies.bridge().client(sender, variation),
                        channel.getSession().getUsername());
                return new SftpChannel(SshMemory.openInput(channel), login, sender, connections.places(), memory);
            }
        }));
        restrict(ssh);
        ssh.start();
    }

    /** Clients take their own first choice of cipher, and the library's ChaCha20 is much slower than the processor's AES. */
    private static void restrict(SshServer ssh) {
        ssh.setCipherFactories(List.of(
                BuiltinCiphers.aes128gcm,
                BuiltinCiphers.aes256gcm,
                BuiltinCiphers.aes128ctr,
                BuiltinCiphers.aes256ctr));
        ssh.setMacFactories(List.of(
                BuiltinMacs.hmacsha256etm, BuiltinMacs.hmacsha512etm, BuiltinMacs.hmacsha256, BuiltinMacs.hmacsha512));
        ssh.setSignatureFactories(ssh.getSignatureFactories().stream()
                .filter(signature -> !signature.equals(BuiltinSignatures.rsa))
                .toList());
        ssh.setCompressionFactories(List.of(BuiltinCompressions.none));
        CoreModuleProperties.SERVER_IDENTIFICATION.set(ssh, "Coffer");
        CoreModuleProperties.AUTH_TIMEOUT.set(ssh, LOGIN_TIME);
        CoreModuleProperties.IDLE_TIMEOUT.set(ssh, IDLE_TIME);
        CoreModuleProperties.WAIT_FOR_SPACE_TIMEOUT.set(ssh, IDLE_TIME);
        CoreModuleProperties.MAX_CONCURRENT_CHANNELS.set(ssh, 10);
        CoreModuleProperties.TCP_NODELAY.set(ssh, true);
        CoreModuleProperties.SOCKET_BACKLOG.set(ssh, 128);
    }

    public InetSocketAddress address() {
        return (InetSocketAddress) ssh.getBoundAddresses().iterator().next();
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }

    /** Ends all connections. Files that were not closed are discarded. */
    @Override
    public void close() throws IOException {
        ssh.stop(true);
    }
}
