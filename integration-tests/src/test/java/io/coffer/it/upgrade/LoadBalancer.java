package io.coffer.it.upgrade;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The simplest load balancer that asks {@code /readyz}: it passes each new TCP connection to the next gateway that was ready when it was last
 * asked. It repeats nothing, so its clients see every failure.
 */
final class LoadBalancer implements AutoCloseable {
    private static final long CHECK_EVERY_MILLIS = 250;

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ScheduledExecutorService checks = Executors.newScheduledThreadPool(2);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Set<URI> ready = ConcurrentHashMap.newKeySet();
    private final AtomicInteger turn = new AtomicInteger();
    private final List<URI> gateways;

    /** @param adminInterfaces the admin addresses of the same gateways, in the same order */
    LoadBalancer(List<URI> gateways, List<URI> adminInterfaces) throws IOException {
        this.gateways = gateways;
        for (int i = 0; i < gateways.size(); i++) {
            URI gateway = gateways.get(i);
            HttpRequest question = HttpRequest.newBuilder(adminInterfaces.get(i).resolve("/readyz"))
                    .timeout(Duration.ofSeconds(20))
                    .build();
            checks.scheduleWithFixedDelay(() -> check(gateway, question), 0, CHECK_EVERY_MILLIS, TimeUnit.MILLISECONDS);
        }
        threads.execute(this::accept);
    }

    URI address() {
        return URI.create("http://127.0.0.1:" + listener.getLocalPort());
    }

    boolean usesAllGateways() {
        return ready.containsAll(gateways);
    }

    private void check(URI gateway, HttpRequest question) {
        try {
            if (http.send(question, HttpResponse.BodyHandlers.discarding()).statusCode() == 200) {
                ready.add(gateway);
            } else {
                ready.remove(gateway);
            }
        } catch (IOException e) {
            ready.remove(gateway);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                threads.execute(() -> relay(client));
            }
        } catch (IOException e) {
            // The listener was closed.
        }
    }

    private void relay(Socket client) {
        try (client;
                Socket gateway = connect()) {
            threads.execute(() -> copy(client, gateway));
            copy(gateway, client);
        } catch (IOException e) {
            System.out.println("The load balancer drops a connection: " + e);
        }
    }

    private Socket connect() throws IOException {
        List<URI> usable = gateways.stream().filter(ready::contains).toList();
        if (usable.isEmpty()) {
            throw new IOException("no gateway is ready");
        }
        URI next = usable.get(turn.getAndIncrement() % usable.size());
        return new Socket(next.getHost(), next.getPort());
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // One side has gone, and the other one sees its connection closed.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        checks.shutdownNow();
        threads.shutdownNow();
        http.shutdownNow();
    }
}
