package io.coffer.gateway.access.share;

import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.unit.MemoryBudget;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.BodyTransfer;
import java.time.Duration;

/**
 * The queues and parts of the heap that one gateway divides among its clients. Thread-safe.
 *
 * @param calls calls from a known sender to IAM, STS, Keystone, MinIO's admin protocol and the admin interface
 * @param logins calls of the same protocols whose sender is not known yet. They are kept apart, so strangers delay no signed call
 * @param passwords hashes of passwords; each takes 19 MiB and a core
 * @param bodyKeys derivations of keys for MinIO's admin protocol; each takes 64 MiB and a core
 * @param simulations policy simulations
 * @param decisions slices of the costly decisions about S3 requests. A request holds its place while it rests, and not while it works
 * @param listings whose pages are being read and written as documents. The turn ends before the answer is sent
 * @param webhooks the deliveries of buckets to the event targets of accounts; each has a page of events and up to eight connections
 * @param replications replication turns, each from one partition to one destination with a short page of versions under
 *     way
 * @param answers long documents of all protocols that clients have not taken yet
 * @param transferWindows the long pages of versions that replications and adoptions have under way. Without this memory they take short ones
 * @param documents the memory for the documents of S3 requests
 * @param callBodies the bodies of calls and logins
 * @param callUploads calls and logins whose bodies are still arriving
 * @param callDownloads objects that the admin interface sends
 * @param connections requests of all protocols whose sender is known. The limits of single kinds add up to more than a listener has
 * @param owners tells the tenants for which visitors and background work count
 */
public record FairShares(
        Turns calls,
        Turns logins,
        Turns passwords,
        Turns bodyKeys,
        Turns simulations,
        Turns decisions,
        Turns listings,
        Turns webhooks,
        Turns replications,
        PolicyMemory policies,
        AnswerMemory answers,
        SharedBytes transferWindows,
        DocumentMemory documents,
        DocumentMemory callBodies,
        UploadPlaces callUploads,
        RequestPlaces callDownloads,
        RequestPlaces connections,
        RequestPlaces.Owners owners)
        implements Measured {
    private static final int WAITING = 1024;

    /** Logins, forms and the bodies of unknown senders must fit into the connections that one tenant leaves. */
    private static final int WAITING_LOGINS = 256;

    /** One tenant leaves 768 of the default 4,096 connections. */
    private static final int RESERVED_QUARTERS_OF_CONNECTIONS = 3;

    /** A waiting S3 request keeps its place among those under way. */
    private static final int WAITING_REQUESTS = 256;

    /** Below the time for which clients wait for an answer, also for a call that waits in two queues. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private static final Duration INNER_PATIENCE = Duration.ofSeconds(10);

    private static final long CALL_BODY_BYTES = 16L << 20;

    /** A call that waits for its client keeps its connection, too. */
    private static final int CALL_TRANSFERS = 256;

    private static final int LISTINGS = (int) Math.max(8, MemoryBudget.PROCESS.buffers(64));

    /** A third of these is more than one target takes, so a silent webhook does not stop the others of its tenant. */
    private static final int WEBHOOKS = (int) Math.max(24, MemoryBudget.PROCESS.buffers(96));

    private static final int REPLICATIONS = (int) Math.max(64, MemoryBudget.PROCESS.buffers(512));

    /** A process with a smaller heap has little memory, so it hashes one password at a time. */
    private static final long HEAP_FOR_TWO_HASHES = 384L << 20;

    private static final int WINDOWS_PART_OF_HEAP = 16;

    public static FairShares of(int connections, RequestPlaces.Owners owners) {
        long heap = Runtime.getRuntime().maxMemory();
        return new FairShares(
                new Turns("calls", new Turns.Limits(48, 8, WAITING, PATIENCE)),
                new Turns("logins", new Turns.Limits(64, 16, WAITING_LOGINS, PATIENCE)),
                new Turns(
                        "passwords", new Turns.Limits(heap < HEAP_FOR_TWO_HASHES ? 1 : 2, 1, WAITING, INNER_PATIENCE)),
                new Turns("sealed bodies", new Turns.Limits(1, 1, WAITING, INNER_PATIENCE)),
                new Turns("simulations", new Turns.Limits(2, 1, WAITING, INNER_PATIENCE)),
                new Turns("costly decisions", new Turns.Limits(2, 1, WAITING_REQUESTS, INNER_PATIENCE)),
                new Turns("listings", new Turns.Limits(LISTINGS, LISTINGS / 2, WAITING, PATIENCE)),
                new Turns("deliveries to webhooks", new Turns.Limits(WEBHOOKS, WEBHOOKS / 3, WAITING, PATIENCE)),
                new Turns("replications", new Turns.Limits(REPLICATIONS, REPLICATIONS / 2, WAITING, PATIENCE)),
                PolicyMemory.ofHeap(),
                AnswerMemory.ofHeap(),
                new SharedBytes("memory for transfers", heap / WINDOWS_PART_OF_HEAP, 1),
                DocumentMemory.ofHeap(),
                new DocumentMemory(CALL_BODY_BYTES),
                new UploadPlaces(CALL_TRANSFERS),
                new RequestPlaces(CALL_TRANSFERS, owners),
                new RequestPlaces(connections, RESERVED_QUARTERS_OF_CONNECTIONS, owners),
                owners);
    }

    /** Takes half of the memory for answers and for policies, for work that outgrows its own pool in a small heap. SlowDown if they are in use. */
    public MemoryLease borrow(Party party) throws RequestException {
        MemoryLease ofAnswers = answers.holdHalf(party);
        try {
            MemoryLease ofPolicies = policies.holdHalf(party);
            return () -> {
                ofPolicies.close();
                ofAnswers.close();
            };
        } catch (RequestException e) {
            ofAnswers.close();
            throw e;
        }
    }

    /** For a call that has just come. */
    public Ticket ticket(BodyTransfer body) {
        return new Ticket(this, body);
    }

    @Override
    public MetricSet metrics() {
        MetricSet metrics = new MetricSet();
        metrics.include(calls, "queue", "calls");
        metrics.include(logins, "queue", "logins");
        metrics.include(passwords, "queue", "passwords");
        metrics.include(bodyKeys, "queue", "body_keys");
        metrics.include(simulations, "queue", "simulations");
        metrics.include(decisions, "queue", "decisions");
        metrics.include(listings, "queue", "listings");
        metrics.include(webhooks, "queue", "webhooks");
        metrics.include(replications, "queue", "replications");
        metrics.include(SharedBytes.HEAP, "use", "heap");
        metrics.include(answers, "use", "answers");
        metrics.include(transferWindows, "use", "transfer_windows");
        metrics.include(policies, "use", "policies");
        metrics.include(documents, "use", "documents");
        metrics.include(callBodies, "use", "call_bodies");
        metrics.include(callUploads, "use", "call_uploads");
        metrics.include(callDownloads, "use", "call_downloads");
        metrics.include(connections, "use", "connections");
        return metrics;
    }
}
