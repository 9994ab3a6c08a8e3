package io.coffer.gateway.api.sftp;

import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.access.share.RequestPlaces;
import io.coffer.gateway.api.bridge.S3Bridge;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.sender.Identity;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.apache.sshd.common.SshConstants;
import org.apache.sshd.common.channel.ChannelOutputStream;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.common.util.buffer.ByteArrayBuffer;
import org.apache.sshd.server.Environment;
import org.apache.sshd.server.ExitCallback;
import org.apache.sshd.server.channel.ChannelSession;
import org.apache.sshd.server.command.Command;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One SFTP session. It reads the packets of an SSH channel on its own virtual thread, and answers them in order. */
final class SftpChannel implements Command {
    private static final Logger LOG = LoggerFactory.getLogger(SftpChannel.class);

    /** The start of the version with which paramiko greets a server. */
    private static final String PARAMIKO = "SSH-2.0-paramiko";

    /** Only writes are so long, and only they gain from a wide window. */
    private static final int UPLOAD_PACKET = 8 << 10;

    private final Login login;
    private final S3Bridge.Sender sender;
    private final RequestPlaces places;
    private final SessionMemory.Pools pools;
    private final ChannelInput in;
    private OutputStream out = OutputStream.nullOutputStream();
    private ExitCallback exit = (_, _, _) -> {};

    SftpChannel(ChannelInput in, Login login, S3Bridge.Sender sender, RequestPlaces places, SessionMemory.Pools pools) {
        this.in = in;
        this.login = login;
        this.sender = sender;
        this.places = places;
        this.pools = pools;
    }

    @Override
    public void setInputStream(InputStream stream) {
        // The library's stream gets no data.
    }

    @Override
    public void setOutputStream(OutputStream stream) {
        out = stream;
    }

    @Override
    public void setErrorStream(OutputStream stream) {
        // Errors travel in packets.
    }

    @Override
    public void setExitCallback(ExitCallback callback) {
        exit = callback;
    }

    @Override
    public void start(ChannelSession channel, Environment environment) {
        Thread.ofVirtual().name("sftp").start(() -> {
            int code = 1;
            try {
                serve(channel);
            } catch (EOFException e) {
                code = 0;
            } catch (IOException | RequestException e) {
                LOG.debug(
                        "the SFTP session of {} was interrupted", sender.peer().address(), e);
            } finally {
                in.close();
                exit.onExit(code);
            }
        });
    }

    private void serve(ChannelSession channel) throws IOException, RequestException {
        boolean isParamiko = channel.getSession().getClientVersion().startsWith(PARAMIKO);
        Identity identity = sender.proof().check();
        SessionMemory memory = new SessionMemory(pools, Party.of(identity));
        try (RequestPlaces.Place _ = places.take(identity, null);
                SftpFiles files = new SftpFiles(login.dependencies().bridge().client(sender), login, memory)) {
            SftpProtocol protocol = new SftpProtocol(files);
            DataInputStream packets = new DataInputStream(in);
            while (true) {
                int length = packets.readInt();
                if (length < 1 || length > SftpProtocol.MAX_PACKET) {
                    throw new IOException("a packet of " + length + " bytes");
                }
                if (length >= UPLOAD_PACKET) {
                    in.widen(memory);
                }
                byte[] packet = new byte[length];
                packets.readFully(packet);
                Buffer reply = protocol.answer(new ByteArrayBuffer(packet));
                if (isParamiko && SftpProtocol.refusesClose(packet, reply)) {
                    files.close();
                    stopAnswering(channel);
                    return;
                }
                out.write(ByteBuffer.allocate(Integer.BYTES)
                        .putInt(reply.available())
                        .array());
                out.write(reply.array(), reply.rpos(), reply.available());
                out.flush();
            }
        }
    }

    /**
     * paramiko ignores a refused close, and its {@code put} also the last refused writes, but it raises an error if the answers end while it waits for
     * one. It ignores a close that it cannot send too. So the channel stays open for requests, and the closes of its other files raise that error as well.
     */
    private void stopAnswering(ChannelSession channel) throws IOException {
        // Unlike the stream of a session, this one sends an EOF when it is closed.
        new ChannelOutputStream(channel, channel.getRemoteWindow(), LOG, SshConstants.SSH_MSG_CHANNEL_DATA, true)
                .close();
        in.transferTo(OutputStream.nullOutputStream());
    }

    @Override
    public void destroy(ChannelSession channel) {
        in.close();
    }
}
