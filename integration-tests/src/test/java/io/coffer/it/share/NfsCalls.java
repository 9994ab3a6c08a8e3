package io.coffer.it.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/** Single calls of NFS 4.0 with bare handles, which libnfs neither shows nor keeps across a restart. Each has its own connection. */
record NfsCalls(String host) {
    static final int IO = 5;
    static final int DQUOT = 69;
    static final int STALE = 70;

    private static final int NOENT = 2;
    private static final int GRACE = 10013;
    private static final int COMMIT = 5;
    private static final int GETFH = 10;
    private static final int LOOKUP = 15;
    private static final int PUTFH = 22;
    private static final int PUTROOTFH = 24;
    private static final int READ = 25;
    private static final int REMOVE = 28;
    private static final int RENAME = 29;
    private static final int SAVEFH = 32;
    private static final int WRITE = 38;

    /** The status of a call, and the result of its last operation. */
    record Reply(int status, ByteBuffer result) {
        ByteBuffer require() {
            assertThat(status).as("NFS status").isZero();
            return result;
        }
    }

    /** Waits for a file that the share does not show yet. */
    byte[] handle(String path) {
        List<List<Object>> operations = new ArrayList<>(List.of(List.of(PUTROOTFH)));
        Stream.of(path.split("/")).forEach(name -> operations.add(List.of(LOOKUP, name)));
        operations.add(List.of(GETFH));
        return opaque(await().pollDelay(Duration.ZERO)
                .atMost(Duration.ofMinutes(1))
                .until(() -> call(operations), reply -> reply.status() != NOENT)
                .require());
    }

    /** An unstable write. Returns the verifier, which changes when the server may have lost such writes. */
    long write(byte[] file, long offset, String text) {
        ByteBuffer result = tryWrite(file, offset, text, false).require();
        return result.getLong(result.position() + 8);
    }

    Reply tryWrite(byte[] file, long offset, String text, boolean stable) {
        return tryWrite(file, offset, text.getBytes(StandardCharsets.UTF_8), stable);
    }

    Reply tryWrite(byte[] file, long offset, byte[] bytes, boolean stable) {
        return call(List.of(List.of(PUTFH, file), List.of(WRITE, 0L, 0L, offset, stable ? 2 : 0, bytes)));
    }

    Reply commit(byte[] file) {
        return call(List.of(List.of(PUTFH, file), List.of(COMMIT, 0L, 0)));
    }

    Reply tryRead(byte[] file) {
        return call(List.of(List.of(PUTFH, file), List.of(READ, 0L, 0L, 0L, 1000)));
    }

    String read(byte[] file) {
        ByteBuffer result = tryRead(file).require();
        result.getInt();
        return new String(opaque(result), StandardCharsets.UTF_8);
    }

    void rename(byte[] folder, String from, String to) {
        tryRename(folder, from, to).require();
    }

    Reply tryRename(byte[] folder, String from, String to) {
        return call(List.of(List.of(PUTFH, folder), List.of(SAVEFH), List.of(RENAME, from, to)));
    }

    void remove(byte[] folder, String name) {
        tryRemove(folder, name).require();
    }

    Reply tryRemove(byte[] folder, String name) {
        return call(List.of(List.of(PUTFH, folder), List.of(REMOVE, name)));
    }

    private Reply call(List<List<Object>> operations) {
        return await().pollDelay(Duration.ZERO)
                .atMost(Duration.ofMinutes(3))
                .until(() -> send(operations), reply -> reply.status() != GRACE);
    }

    private Reply send(List<List<Object>> operations) throws IOException {
        // A call of the procedure COMPOUND by root, without a verifier and a tag.
        List<Object> fields = new ArrayList<>(List.of(
                ThreadLocalRandom.current().nextInt(),
                0,
                2,
                100003,
                4,
                1,
                1,
                new byte[20],
                0,
                0,
                "",
                0,
                operations.size()));
        operations.forEach(fields::addAll);
        ByteBuffer call = ByteBuffer.allocate(1 << 20).putInt(0);
        for (Object field : fields) {
            switch (field) {
                case Integer number -> call.putInt(number);
                case Long number -> call.putLong(number);
                default -> {
                    byte[] bytes =
                            field instanceof String text ? text.getBytes(StandardCharsets.UTF_8) : (byte[]) field;
                    call.putInt(bytes.length).put(bytes).put(new byte[-bytes.length & 3]);
                }
            }
        }
        call.putInt(0, Integer.MIN_VALUE | (call.position() - 4));
        try (Socket socket = connect()) {
            socket.getOutputStream().write(call.array(), 0, call.position());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            ByteBuffer reply = ByteBuffer.wrap(in.readNBytes(in.readInt() & Integer.MAX_VALUE));
            // The RPC header has 24 bytes, the compound's 12, and each result begins with 8.
            return new Reply(reply.getInt(24), reply.position(36 + 8 * reply.getInt(32)));
        }
    }

    /** The server demands a privileged port. */
    private Socket connect() throws IOException {
        for (int port = 1023; ; port--) {
            Socket socket = new Socket();
            try {
                socket.setReuseAddress(false);
                socket.setSoLinger(true, 0);
                socket.bind(new InetSocketAddress(port));
                socket.connect(new InetSocketAddress(host, 2049));
                return socket;
            } catch (IOException e) {
                socket.close();
                if (!(e instanceof BindException) || port == 900) {
                    throw e;
                }
            }
        }
    }

    private static byte[] opaque(ByteBuffer result) {
        byte[] bytes = new byte[result.getInt()];
        result.get(bytes);
        return bytes;
    }
}
