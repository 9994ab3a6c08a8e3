package io.coffer.deploy.cli.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.security.SecureRandom;
import java.util.Random;
import java.util.Set;

/** Finds ports for servers on this host. */
public final class LoopbackPorts {
    private static final int FIRST_PORT = 12_000;

    /** The first ephemeral port in Linux's default configuration. */
    private static final int FIRST_SYSTEM_PORT = 32_768;

    private static final int PORT_TRIES = 1000;

    private LoopbackPorts() {}

    /**
     * Finds a free port below the ephemeral range. An ephemeral port could be taken by an outgoing connection just when
     * a killed process is started again.
     */
    public static int free(Set<Integer> taken) throws IOException {
        Random random = new SecureRandom();
        for (int tries = 0; tries < PORT_TRIES; tries++) {
            int port = random.nextInt(FIRST_PORT, FIRST_SYSTEM_PORT);
            if (!taken.contains(port) && isFree(port)) {
                taken.add(port);
                return port;
            }
        }
        throw new IOException("there is no free port from " + FIRST_PORT + " to " + (FIRST_SYSTEM_PORT - 1));
    }

    static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }
}
