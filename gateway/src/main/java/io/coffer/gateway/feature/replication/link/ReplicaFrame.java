package io.coffer.gateway.feature.replication.link;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.object.SealedRun;
import io.coffer.gateway.store.payload.ObjectBody;
import io.coffer.gateway.store.payload.StreamBody;
import io.coffer.proto.metadata.ReplicaMessages;
import io.coffer.proto.metadata.ReplicaMessages.ReplicaRequest;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * The body of a request from one Coffer to another: the length of a head, the head, the data, and the CRC32C of all these. See
 * {@code docs/internals/formats/replication.md}.
 */
public record ReplicaFrame(ReplicaRequest head, ObjectBody data) {
    /** A part under a customer's key may have thousands of runs. */
    private static final int MAX_HEAD_BYTES = 2 << 20;

    static long length(ReplicaRequest head, long dataBytes) {
        return Integer.BYTES + head.getSerializedSize() + dataBytes + Integer.BYTES;
    }

    /** Closing the result closes the data. */
    public static InputStream write(ReplicaRequest head, InputStream data) {
        byte[] start = ByteBuffer.allocate(Integer.BYTES + head.getSerializedSize())
                .putInt(head.getSerializedSize())
                .put(head.toByteArray())
                .array();
        CheckedInputStream checked =
                new CheckedInputStream(new SequenceInputStream(new ByteArrayInputStream(start), data), new CRC32C());
        return new SequenceInputStream(checked, new InputStream() {
            private int left = Integer.BYTES;

            @Override
            public int read() {
                return left == 0 ? -1 : (int) (checked.getChecksum().getValue() >>> (Byte.SIZE * --left)) & 0xff;
            }

            @Override
            public int read(byte[] into, int offset, int length) {
                int next = read();
                into[offset] = (byte) next;
                return next < 0 ? -1 : 1;
            }
        });
    }

    /** The checksum is verified at the end of the data. */
    static ReplicaFrame read(InputStream body, long length) throws RequestException, IOException {
        CheckedInputStream checked = new CheckedInputStream(body, new CRC32C());
        int headBytes = length < 2 * Integer.BYTES ? -1 : new DataInputStream(checked).readInt();
        long dataBytes = length - 2 * Integer.BYTES - headBytes;
        if (headBytes < 0 || headBytes > MAX_HEAD_BYTES || dataBytes < 0) {
            throw malformed();
        }
        ReplicaRequest head = Messages.parse(ReplicaRequest.parser(), ByteBuffer.wrap(checked.readNBytes(headBytes)));
        return new ReplicaFrame(head, new StreamBody(checked, dataBytes, () -> {
            if (new DataInputStream(body).readInt()
                            != (int) checked.getChecksum().getValue()
                    || body.read() >= 0) {
                throw new RequestException(RequestError.BAD_DIGEST, "The replica was damaged on its way.");
            }
        }));
    }

    static RequestException malformed() {
        return new RequestException(RequestError.INVALID_REQUEST, "The body is not a replica from another Coffer.");
    }

    /** Verifies a frame that has no data. */
    void requireEnd() throws RequestException, IOException {
        if (data.read() != null) {
            throw malformed();
        }
    }

    static ReplicaMessages.SealedRun encode(SealedRun run) {
        return ReplicaMessages.SealedRun.newBuilder()
                .setSeal(Messages.wrap(run.seal().bytes()))
                .setStoredLength(run.storedLength())
                .setPlainLength(run.plainLength())
                .setOffset(run.offset())
                .setLength(run.length())
                .build();
    }

    List<SealedRun> runs() {
        return Messages.map(
                head.getRunsList(),
                m -> new SealedRun(
                        Seal.fromMessage(m.getSeal()),
                        m.getStoredLength(),
                        m.getPlainLength(),
                        m.getOffset(),
                        m.getLength()));
    }
}
