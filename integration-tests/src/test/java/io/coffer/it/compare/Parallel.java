package io.coffer.it.compare;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/** Sends numbered requests over several connections. */
final class Parallel {
    @FunctionalInterface
    interface Request {
        void send(int number) throws Exception;
    }

    private Parallel() {}

    /** Throws if any request fails. */
    static void run(int connections, int count, Request request) throws Exception {
        List<Callable<Integer>> tasks = IntStream.range(0, count)
                .<Callable<Integer>>mapToObj(number -> () -> {
                    request.send(number);
                    return number;
                })
                .toList();
        try (ExecutorService threads = Executors.newFixedThreadPool(connections)) {
            for (Future<Integer> task : threads.invokeAll(tasks)) {
                task.get();
            }
        }
    }
}
