package io.coffer.it.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.store.RawResponse;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiFunction;

/** Copies an object by its parts, and another while it is overwritten. Its bucket is not in the model, where no two clients share a key. */
final class Copies {
    private static final String BUCKET = "/copies";
    private static final String SOURCE = BUCKET + "/source";
    private static final String COPY = BUCKET + "/copy";
    private static final String FROM = "x-amz-copy-source";
    private static final int RACES = 10;

    private final Scene scene;
    private final Site store;

    Copies(Scene scene) {
        this.scene = scene;
        this.store = scene.store;
    }

    void play(Random random) throws InterruptedException, ExecutionException {
        store.s3("PUT", BUCKET, "");
        copyBySameParts(List.of(Content.of(random, Client.MIN_PART_BYTES), Content.any(random)));
        copyDuringOverwrites(List.of(
                Content.of(random, 200).bytes(), Content.of(random, 20_000).bytes()));
        scene.journal.requireNoFailure();
    }

    private void copyBySameParts(List<Content> parts) {
        upload(
                SOURCE,
                parts.size(),
                (target, index) -> put(target, parts.get(index).bytes()));
        upload(COPY, parts.size(), (target, index) -> {
            int first = parts.stream().limit(index).mapToInt(Content::length).sum();
            String range = "bytes=" + first + "-" + (first + parts.get(index).length() - 1);
            return store.insist("PUT", target, "", FROM, SOURCE, FROM + "-range", range);
        });
        String etag = store.s3("HEAD", SOURCE, "").header("etag");
        RawResponse copy = store.s3("GET", COPY, "");
        if (!Objects.equals(copy.header("etag"), etag)
                || !Arrays.equals(
                        copy.body(),
                        parts.stream().reduce(Content::followedBy).orElseThrow().bytes())) {
            scene.report(Finding.of(
                    Promise.COPIES, "the copy of " + etag + " by its parts differs, and has " + copy.header("etag")));
        }
        scene.journal.count("copy by the same parts", true);
    }

    private void copyDuringOverwrites(List<byte[]> versions) throws InterruptedException, ExecutionException {
        put(SOURCE, versions.getFirst());
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            Future<?> copies = thread.submit(() -> {
                for (int race = 0; race < RACES; race++) {
                    succeeded(store.insist("PUT", COPY, "", FROM, SOURCE));
                    requireOneOf(versions);
                    upload(COPY, 1, (target, _) -> store.insist("PUT", target, "", FROM, SOURCE));
                    requireOneOf(versions);
                }
            });
            for (int count = 0; !copies.isDone(); count++) {
                put(SOURCE, versions.get(count % versions.size()));
            }
            copies.get();
        }
    }

    private void requireOneOf(List<byte[]> versions) {
        byte[] copied = store.s3("GET", COPY, "").body();
        if (versions.stream().noneMatch(version -> Arrays.equals(version, copied))) {
            scene.report(Finding.of(Promise.COPIES, "a copy has " + copied.length + " bytes of no version"));
        }
        scene.journal.count("copy during overwrites", true);
    }

    /** @param part sends the part with an index to a target */
    private void upload(String path, int parts, BiFunction<String, Integer, RawResponse> part) {
        String upload =
                path + "?uploadId=" + Stored.encoded(Stored.text(store.s3("POST", path + "?uploads", ""), "UploadId"));
        StringBuilder list = new StringBuilder();
        for (int number = 1; number <= parts; number++) {
            RawResponse stored = succeeded(part.apply(upload + "&partNumber=" + number, number - 1));
            list.append("<Part><PartNumber>%d</PartNumber><ETag>%s</ETag></Part>"
                    .formatted(number, Objects.requireNonNullElse(stored.header("etag"), Stored.text(stored, "ETag"))));
        }
        store.s3("POST", upload, "<CompleteMultipartUpload>" + list + "</CompleteMultipartUpload>");
    }

    private RawResponse put(String target, byte[] bytes) {
        return succeeded(Site.insist("PUT " + target, () -> store.send("PUT", target, bytes, List.of())));
    }

    private static RawResponse succeeded(RawResponse answer) {
        assertThat(answer.status()).as("%s: %s", Promise.COPIES.words, answer).isEqualTo(200);
        return answer;
    }
}
