package io.coffer.it.identity;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;

/** Passes each connection to the next of some loopback ports. Without any, it closes the connection. */
final class Forwarder implements AutoCloseable {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final ServerSocket listener = new ServerSocket(0, 50, LOOPBACK);
    private volatile List<Integer> targets = List.of();

    Forwarder() throws IOException {
        Thread.startVirtualThread(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    void to(List<Integer> ports) {
        targets = ports;
    }

    private void accept() {
        try {
            for (int turn = 0; ; turn++) {
                Socket client = listener.accept();
                List<Integer> now = targets;
                if (now.isEmpty()) {
                    client.close();
                } else {
                    int port = now.get(turn % now.size());
                    Thread.startVirtualThread(() -> relay(client, port));
                }
            }
        } catch (IOException e) {
            // The listener was closed.
        }
    }

    private static void relay(Socket client, int port) {
        try (client;
                Socket server = new Socket(LOOPBACK, port)) {
            Thread.startVirtualThread(() -> copy(client, server));
            copy(server, client);
        } catch (IOException e) {
            // The client sees its connection closed.
        }
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // One side has gone, and the other one sees its connection closed.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
