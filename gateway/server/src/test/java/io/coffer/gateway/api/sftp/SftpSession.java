package io.coffer.gateway.api.sftp;

import io.coffer.common.metadata.account.Account;
import io.coffer.gateway.Gateway;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.api.bridge.S3Bridge;
import io.coffer.gateway.api.files.FileEntry;
import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.ClientInfo;
import io.coffer.gateway.core.sender.Identity;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;

/** The operations of SFTP on the files of one bucket, for the tests of other protocols. */
public final class SftpSession {
    private final SftpFiles files;
    private final String bucket;

    public SftpSession(Gateway gateway, Account account, String bucket) {
        this(gateway, new Identity.Signed(account, "key"), bucket);
    }

    public SftpSession(Gateway gateway, Identity.Signed identity, String bucket) {
        this(gateway, () -> identity, Party.of(identity), bucket);
    }

    /** A login with an access key, which is checked again for each operation. */
    public static SftpSession logIn(Gateway gateway, String accessKey, String secret, String bucket)
            throws RequestException {
        S3Bridge.Proof proof =
                gateway.sftp().logins().withPassword(InetAddress.getLoopbackAddress(), accessKey, secret);
        return new SftpSession(gateway, proof, Party.of(proof.check()), bucket);
    }

    private SftpSession(Gateway gateway, S3Bridge.Proof proof, Party party, String bucket) {
        ClientInfo peer = new ClientInfo(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1), null);
        S3Bridge.Sender sender = new S3Bridge.Sender(AuditEvent.Api.SFTP, peer, proof);
        this.bucket = bucket;
        this.files = new SftpFiles(
                gateway.bridge().client(sender),
                new Login(gateway.sftp(), variation -> gateway.bridge().client(sender, variation), "ann"),
                new SessionMemory(SessionMemory.Pools.of(512L << 20), party));
    }

    public void open(String key) throws FileException {
        files.openForReading(new SftpPath(bucket, key));
    }

    /** The first bytes of a file. */
    public String read(String key) throws FileException {
        String handle = files.openForReading(new SftpPath(bucket, key));
        try {
            return new String(files.read(handle, 0, 1024), StandardCharsets.UTF_8);
        } finally {
            files.close(handle);
        }
    }

    /** The first names in a folder. */
    public List<String> list(String folder) throws FileException {
        String handle = files.openFolder(new SftpPath(bucket, folder));
        try {
            return files.nextEntries(handle).stream().map(FileEntry::name).toList();
        } finally {
            files.close(handle);
        }
    }

    public void write(String key, boolean truncate, boolean append) throws FileException {
        String handle =
                files.openForWriting(new SftpPath(bucket, key), new OpenFile.Mode(true, false, truncate, append));
        files.write(handle, 0, "A".getBytes(StandardCharsets.UTF_8));
        files.close(handle);
    }

    public void truncate(String key, long size) throws FileException {
        files.change(new SftpPath(bucket, key), new OpenFile.Change(size, null));
    }

    public void touch(String key) throws FileException {
        files.change(new SftpPath(bucket, key), new OpenFile.Change(null, Instant.EPOCH));
    }

    public void remove(String key) throws FileException {
        files.removeFile(new SftpPath(bucket, key));
    }

    public void rename(String from, String to) throws FileException {
        files.rename(new SftpPath(bucket, from), new SftpPath(bucket, to), false);
    }
}
