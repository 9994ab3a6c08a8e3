package io.coffer.common.rpc;

import io.coffer.common.config.HostPort;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Opens and closes a connection to each of some addresses, to tell an operator why one is out of reach. */
public final class Reachability {
    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    private Reachability() {}

    /** Tries all addresses at once, and gives one sentence for each that fails. */
    public static CompletableFuture<List<String>> problems(List<HostPort> addresses) {
        List<CompletableFuture<Optional<String>>> attempts = addresses.stream()
                .map(address -> CompletableFuture.supplyAsync(() -> problem(address), Thread::startVirtualThread)
                        .completeOnTimeout(
                                Optional.of("the name " + address.host() + " does not resolve in time"),
                                2 * TIMEOUT.toMillis(),
                                TimeUnit.MILLISECONDS))
                .toList();
        return CompletableFuture.allOf(attempts.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> attempts.stream()
                        .flatMap(attempt -> attempt.join().stream())
                        .distinct()
                        .toList());
    }

    private static Optional<String> problem(HostPort address) {
        try (Socket socket = new Socket()) {
            socket.connect(address.resolve(), (int) TIMEOUT.toMillis());
            return Optional.empty();
        } catch (UnknownHostException e) {
            return Optional.of("the name " + address.host() + " does not resolve");
        } catch (SocketTimeoutException e) {
            return Optional.of(address + " does not answer: a firewall drops the packets, or the host is down");
        } catch (ConnectException e) {
            return Optional.of(address + " refuses the connection: a firewall rejects it, or nothing listens there");
        } catch (IOException e) {
            return Optional.of(address + " is out of reach, perhaps behind a firewall: " + e.getMessage());
        }
    }
}
