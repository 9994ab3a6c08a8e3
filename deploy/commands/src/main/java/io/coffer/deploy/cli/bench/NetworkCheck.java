package io.coffer.deploy.cli.bench;

import java.io.IOException;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Map;

/**
 * {@code coffer bench network}: downloads a few objects from another host's gateway again and again, so that they come from memory. It needs no
 * port of its own, and in return gives only a lower bound.
 */
record NetworkCheck(String host, BenchResult downloads) implements Report {
    static final int OBJECTS = 16;
    static final long OBJECT_BYTES = 8L << 20;

    static NetworkCheck run(BenchSettings settings, BenchRun run) throws IOException, InterruptedException {
        BenchResult downloads = run.run();
        try (S3Client client = new S3Client(settings, InstantSource.system())) {
            for (int index = 0; index < settings.objects(); index++) {
                client.delete(settings.key(index));
            }
        } catch (S3Client.FailedException e) {
            throw new IOException(
                    "The objects in %s/%s could not be deleted: %s"
                            .formatted(settings.bucket(), settings.prefix(), e.code()),
                    e);
        }
        return new NetworkCheck(settings.endpoint().host(), downloads);
    }

    private long modelDisks() {
        return (long) (downloads.megabytesPerSecond() / DiskReport.MODEL.readMbPerSecond());
    }

    @Override
    public boolean failed() {
        return downloads.failed() || downloads.tally().failures() > 0;
    }

    @Override
    public Map<String, Object> toMap() {
        Map<String, Object> map = downloads.toMap();
        if (!failed()) {
            map.put("modelDisks", modelDisks());
        }
        return map;
    }

    @Override
    public String toText() {
        if (downloads.tally().operations() + downloads.tally().failures() == 0) {
            return "The downloads of the warm-up outlasted the measurement. Give a longer --duration.\n";
        }
        if (failed()) {
            return downloads.toText() + "Not all downloads succeeded, so the rate says nothing about the network.\n";
        }
        return downloads.toText()
                + String.format(
                        Locale.ROOT,
                        "The network from %s carries at least %.1f Gbit/s, the sequential rate of %d of the model's hard disks.%n"
                                + "Scale the network's limits in docs/deploy/sizing.md to that rate. It includes the work of the gateway.%n",
                        host,
                        downloads.megabytesPerSecond() * Byte.SIZE / 1000,
                        modelDisks());
    }
}
