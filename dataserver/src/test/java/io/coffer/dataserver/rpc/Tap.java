package io.coffer.dataserver.rpc;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Passes connections on, and records their bytes as the network sees them. */
final class Tap implements AutoCloseable {
    private final ServerSocket listening = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
    private final List<ByteArrayOutputStream> streams = new CopyOnWriteArrayList<>();

    Tap(InetSocketAddress target) throws IOException {
        Thread.ofVirtual().start(() -> accept(target));
    }

    InetSocketAddress address() {
        return (InetSocketAddress) listening.getLocalSocketAddress();
    }

    /** Counts each direction of each connection that has carried these bytes. */
    long streamsWith(byte[] bytes) {
        String wanted = new String(bytes, StandardCharsets.ISO_8859_1);
        return streams.stream()
                .filter(seen -> seen.toString(StandardCharsets.ISO_8859_1).contains(wanted))
                .count();
    }

    private void accept(InetSocketAddress target) {
        try {
            while (true) {
                Socket client = listening.accept();
                Socket server = new Socket(target.getAddress(), target.getPort());
                Thread.ofVirtual().start(() -> pump(client, server));
                Thread.ofVirtual().start(() -> pump(server, client));
            }
        } catch (IOException _) {
            // The test is over.
        }
    }

    private void pump(Socket from, Socket to) {
        ByteArrayOutputStream seen = new ByteArrayOutputStream();
        streams.add(seen);
        // Such pieces cut the TLS records at ever different places.
        byte[] piece = new byte[1001];
        try (from;
                to) {
            for (int count = 0; count >= 0; count = from.getInputStream().read(piece)) {
                seen.write(piece, 0, count);
                to.getOutputStream().write(piece, 0, count);
            }
        } catch (IOException _) {
            // One side has ended the connection.
        }
    }

    @Override
    public void close() throws IOException {
        listening.close();
    }
}
