package io.coffer.dataserver.rpc;

import io.coffer.common.chunk.wire.FrameType;
import io.coffer.proto.rpc.ChunkMessages;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** Stands between client and server and passes frames on, as long as its rule likes them. It shows the rule the bytes of a lane as DATA and READ_DATA frames. */
final class Relay implements AutoCloseable {
    static final int HEADER_BYTES = 24;
    static final byte DATA = 7;
    static final byte READ_DATA = 12;
    private static final byte HELLO = 1;

    private final ServerSocket listening;
    private final InetSocketAddress target;
    private final Rule rule;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final AtomicInteger frames = new AtomicInteger();

    /** Decides whether a frame passes. */
    interface Rule {
        Rule PASS = (number, toServer, frame) -> true;

        /**
         * Called for each frame; may wait, and may change it.
         *
         * @param number the frame's number across all connections, from 0
         * @return false to reset the connection in its place
         */
        boolean passes(int number, boolean toServer, byte[] frame);
    }

    Relay(InetSocketAddress target, Rule rule) throws IOException {
        this.target = target;
        this.rule = rule;
        this.listening = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
        Thread.ofVirtual().start(this::accept);
    }

    InetSocketAddress address() {
        return (InetSocketAddress) listening.getLocalSocketAddress();
    }

    int frames() {
        return frames.get();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listening.accept();
                sockets.add(client);
                Socket server = new Socket();
                sockets.add(server);
                try {
                    server.connect(target);
                } catch (IOException e) {
                    reset(client);
                    continue;
                }
                client.setTcpNoDelay(true);
                server.setTcpNoDelay(true);
                AtomicBoolean lane = new AtomicBoolean();
                Thread.ofVirtual().start(() -> pump(client, server, true, lane));
                Thread.ofVirtual().start(() -> pump(server, client, false, lane));
            }
        } catch (IOException e) {
            // closed
        }
    }

    private void pump(Socket from, Socket to, boolean toServer, AtomicBoolean lane) {
        try {
            DataInputStream in = new DataInputStream(from.getInputStream());
            for (boolean raw = false; ; raw = lane.get()) {
                byte[] frame = raw ? readBytes(in, toServer ? DATA : READ_DATA) : readFrame(in);
                if (frame[3] == HELLO) {
                    lane.set(ChunkMessages.Hello.parseFrom(Arrays.copyOfRange(frame, HEADER_BYTES, frame.length))
                                    .getLaneOf()
                            != 0);
                }
                if (!rule.passes(frames.getAndIncrement(), toServer, frame)) {
                    throw new IOException("the rule has cut the connection");
                }
                int start = raw ? HEADER_BYTES : 0;
                to.getOutputStream().write(frame, start, frame.length - start);
            }
        } catch (IOException e) {
            reset(from);
            reset(to);
        }
    }

    private static byte[] readFrame(DataInputStream in) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
        in.readFully(header.array());
        byte[] frame = Arrays.copyOf(header.array(), HEADER_BYTES + header.getInt(8) + header.getInt(12));
        in.readFully(frame, HEADER_BYTES, frame.length - HEADER_BYTES);
        return frame;
    }

    private static byte[] readBytes(DataInputStream in, byte type) throws IOException {
        byte[] frame = new byte[HEADER_BYTES + FrameType.MAX_BODY_BYTES];
        frame[3] = type;
        int count = in.read(frame, HEADER_BYTES, FrameType.MAX_BODY_BYTES);
        if (count < 0) {
            throw new EOFException();
        }
        return Arrays.copyOf(frame, HEADER_BYTES + count);
    }

    private static void reset(Socket socket) {
        try {
            socket.setSoLinger(true, 0);
            socket.close();
        } catch (IOException e) {
            // closed already
        }
    }

    @Override
    public void close() throws IOException {
        listening.close();
        sockets.forEach(Relay::reset);
    }
}
