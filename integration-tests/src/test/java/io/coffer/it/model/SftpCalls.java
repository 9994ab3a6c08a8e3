package io.coffer.it.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.store.RawResponse;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.config.hosts.HostConfigEntryResolver;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.keyprovider.KeyIdentityProvider;
import org.apache.sshd.sftp.client.SftpClient;
import org.apache.sshd.sftp.client.SftpClient.CloseableHandle;
import org.apache.sshd.sftp.client.SftpClient.OpenMode;
import org.apache.sshd.sftp.client.SftpClientFactory;
import org.apache.sshd.sftp.common.SftpConstants;
import org.apache.sshd.sftp.common.SftpException;

/** The SFTP sessions of one client, with their results as HTTP statuses. SFTP names few causes, so most failures have an unknown outcome. */
final class SftpCalls implements AutoCloseable {
    private static final int PACKET_BYTES = 30_000;

    private final SshClient ssh;
    private final Map<Site, SftpClient> sessions = new HashMap<>();

    private interface Call {
        byte[] on(SftpClient sftp) throws IOException;
    }

    SftpCalls(SshClient ssh) {
        this.ssh = ssh;
    }

    /** The caller stops it. */
    static SshClient startSsh() {
        SshClient ssh = SshClient.setUpDefaultClient();
        ssh.setHostConfigEntryResolver(HostConfigEntryResolver.EMPTY);
        ssh.setKeyIdentityProvider(KeyIdentityProvider.EMPTY_KEYS_PROVIDER);
        ssh.setServerKeyVerifier((_, _, _) -> true);
        ssh.start();
        return ssh;
    }

    /** The stream of the library ignores the answer to its close, which is the acknowledgement, so the handle is used. */
    RawResponse write(Key key, byte[] bytes, OpenMode mode) {
        return call(key, sftp -> {
            CloseableHandle file = sftp.open(key.path(), OpenMode.Write, OpenMode.Create, mode);
            long start =
                    mode == OpenMode.Append ? key.current().orElseThrow().body().length() : 0;
            send(sftp, file, start, bytes);
            file.close();
            return new byte[0];
        });
    }

    /** Changes some bytes of an existing file. */
    RawResponse patch(Key key, long start, byte[] bytes) {
        return call(key, sftp -> {
            CloseableHandle file = sftp.open(key.path(), OpenMode.Write);
            send(sftp, file, start, bytes);
            file.close();
            return new byte[0];
        });
    }

    /** Sends the second half of a file before the first, reads across both, and sets the time, as programs over sshfs do. */
    RawResponse writeOutOfOrder(Key key, byte[] bytes) {
        return call(key, sftp -> {
            CloseableHandle file =
                    sftp.open(key.path(), OpenMode.Read, OpenMode.Write, OpenMode.Create, OpenMode.Truncate);
            int half = bytes.length / 2;
            send(sftp, file, half, Arrays.copyOfRange(bytes, half, bytes.length));
            send(sftp, file, 0, Arrays.copyOf(bytes, half + 1));
            byte[] read = new byte[2];
            sftp.read(file, half - 1, read);
            assertThat(read)
                    .as("the middle of %s", key.path())
                    .isEqualTo(Arrays.copyOfRange(bytes, half - 1, half + 1));
            sftp.setStat(file, new SftpClient.Attributes().accessTime(half).modifyTime(half));
            file.close();
            return new byte[0];
        });
    }

    /** Loses the connection in the middle of a file, and continues at the size that any gateway then tells, as lftp does. */
    RawResponse writeOverBrokenLine(Key key, byte[] bytes) {
        RawResponse begun = call(key, sftp -> {
            CloseableHandle file = sftp.open(key.path(), OpenMode.Write, OpenMode.Create, OpenMode.Truncate);
            send(sftp, file, 0, Arrays.copyOf(bytes, bytes.length / 2));
            return new byte[0];
        });
        disconnect(key.bucket.site);
        if (begun.status() != 200) {
            return begun;
        }
        return call(key, sftp -> {
            int start = (int) Math.min(sizeOf(sftp, key), bytes.length);
            CloseableHandle file = start == 0
                    ? sftp.open(key.path(), OpenMode.Write, OpenMode.Create, OpenMode.Truncate)
                    : sftp.open(key.path(), OpenMode.Write);
            send(sftp, file, start, Arrays.copyOfRange(bytes, start, bytes.length));
            file.close();
            return new byte[0];
        });
    }

    private static long sizeOf(SftpClient sftp, Key key) throws IOException {
        try {
            return sftp.stat(key.path()).getSize();
        } catch (SftpException e) {
            if (e.getStatus() != SftpConstants.SSH_FX_NO_SUCH_FILE) {
                throw e;
            }
            return 0;
        }
    }

    private static void send(SftpClient sftp, CloseableHandle file, long start, byte[] bytes) throws IOException {
        for (int at = 0; at < bytes.length; at += PACKET_BYTES) {
            sftp.write(file, start + at, bytes, at, Math.min(PACKET_BYTES, bytes.length - at));
        }
    }

    RawResponse read(Key key) {
        return call(key, sftp -> {
            try (InputStream file = sftp.read(key.path())) {
                return file.readAllBytes();
            }
        });
    }

    RawResponse rename(Key source, Key key) {
        return call(key, sftp -> {
            sftp.rename(source.path(), key.path());
            return new byte[0];
        });
    }

    RawResponse delete(Key key) {
        return call(key, sftp -> {
            sftp.remove(key.path());
            return new byte[0];
        });
    }

    private RawResponse call(Key key, Call call) {
        Site site = key.bucket.site;
        try {
            SftpClient known = sessions.get(site);
            SftpClient sftp = known != null && known.isOpen() ? known : logIn(site);
            sessions.put(site, sftp);
            return new RawResponse(200, List.of(), call.on(sftp));
        } catch (IOException e) {
            disconnect(site);
            boolean isMissing =
                    e instanceof SftpException refusal && refusal.getStatus() == SftpConstants.SSH_FX_NO_SUCH_FILE;
            return isMissing ? new RawResponse(404, List.of(), new byte[0]) : Site.noAnswer(e);
        }
    }

    /** Ending the session drops a file that is half written. */
    private void disconnect(Site site) {
        Optional.ofNullable(sessions.remove(site))
                .ifPresent(sftp -> sftp.getSession().close(true));
    }

    private SftpClient logIn(Site site) throws IOException {
        RootKey root = site.rootKey();
        ClientSession session = ssh.connect(
                        root.accessKey(), "127.0.0.1", site.anyHost().sftpPort())
                .verify(Waits.PATIENCE)
                .getSession();
        session.addPasswordIdentity(root.secretKey());
        session.auth().verify(Waits.PATIENCE);
        return SftpClientFactory.instance().createSftpClient(session);
    }

    @Override
    public void close() {
        sessions.values().forEach(sftp -> sftp.getSession().close(true));
    }
}
