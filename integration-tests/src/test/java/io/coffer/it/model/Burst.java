package io.coffer.it.model;

import io.coffer.it.store.RawResponse;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Lets many clients upload and download at the same moment, and none of them repeats a request. Its bucket is not in the model. */
final class Burst {
    private static final String BUCKET = "/burst";

    /** Many times the turns of a gateway with the smallest memory budget. */
    private static final int CLIENTS = 100;

    /** A transfer of this length needs turns. */
    private static final int BYTES = 300_000;

    private final Scene scene;

    Burst(Scene scene) {
        this.scene = scene;
    }

    void play(Random random) {
        scene.store.s3("PUT", BUCKET, "");
        List<byte[]> objects = new ArrayList<>();
        for (int client = 0; client < CLIENTS; client++) {
            objects.add(new byte[BYTES]);
            random.nextBytes(objects.getLast());
        }
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int client = 0; client < CLIENTS; client++) {
                String target = BUCKET + "/" + client;
                byte[] bytes = objects.get(client);
                clients.execute(() -> transfer(target, bytes));
            }
        }
        scene.journal.requireNoFailure();
    }

    private void transfer(String target, byte[] bytes) {
        RawResponse answer = scene.store.send("PUT", target, bytes, List.of());
        if (answer.status() == 200) {
            answer = scene.store.send("GET", target, "");
        }
        boolean served = answer.status() == 200 && Arrays.equals(answer.body(), bytes);
        if (!served) {
            scene.report(Finding.of(
                    Promise.BURSTS, target + " got " + answer.status() + " and " + answer.body().length + " bytes"));
        }
        scene.journal.count("transfer in a burst", served);
    }
}
