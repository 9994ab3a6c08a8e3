package io.coffer.gateway.api.sftp;

import io.coffer.common.metadata.account.Account;
import io.coffer.gateway.Gateway;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.api.bridge.S3Bridge;
import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.http.ClientInfo;
import io.coffer.gateway.core.sender.Identity;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

/** The operations of SFTP on the files of one bucket, for the tests of other protocols. */
public final class SftpSession {
    private final SftpFiles files;
    private final String bucket;

    public SftpSession(Gateway gateway, Account account, String bucket) {
        this(gateway, new Identity.Signed(account, "key"), bucket);
    }

    public SftpSession(Gateway gateway, Identity.Signed identity, String bucket) {
        ClientInfo peer = new ClientInfo(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1), null);
        S3Bridge.Sender sender = new S3Bridge.Sender(AuditEvent.Api.SFTP, peer, () -> identity);
        this.bucket = bucket;
        this.files = new SftpFiles(
                gateway.bridge().client(sender),
                new Login(gateway.sftp(), variation -> gateway.bridge().client(sender, variation), "ann"),
                new SessionMemory(SessionMemory.Pools.of(512L << 20), Party.of(identity.account())));
    }

    public void open(String key) throws FileException {
        files.openForReading(new SftpPath(bucket, key));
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
