package io.coffer.gateway.api.s3;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.trace.Timing;
import io.coffer.common.trace.Work;
import io.coffer.gateway.access.meter.Charge;
import io.coffer.gateway.access.meter.MeteredExchange;
import io.coffer.gateway.access.meter.RequestClass;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.share.DocumentMemory;
import io.coffer.gateway.access.share.FairShares;
import io.coffer.gateway.access.share.Lobby;
import io.coffer.gateway.access.share.MemoryLease;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.access.share.RequestPlaces;
import io.coffer.gateway.access.share.Turns;
import io.coffer.gateway.access.share.UploadPlaces;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.BodyTransfer;
import io.coffer.gateway.core.http.Exchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.sender.Identity;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Limits the number of concurrent requests. Requests that only wait for their clients use separate slots, so slow clients never
 * displace requests that could run. No tenant can occupy all slots of any kind. A request that finds no slot for its work or its upload waits for one,
 * and holds only its connection meanwhile. Thread-safe.
 */
final class Admission implements Measured {
    /** One in this many concurrent requests may be a form that is not yet authenticated, because any client can send those slowly. */
    private static final int REQUESTS_PER_FORM = 16;

    /** Downloads are bounded by the connections and by the buffers, of which each gets less when there are many. */
    private static final int DOWNLOADS_PER_REQUEST = 2;

    /**
     * The approximate memory for the answer to a long DeleteObjects, apart from the keys, which count with the
     * request's document.
     */
    private static final int DELETIONS_BYTES = 192 << 10;

    /** The AWS SDKs count their attempts in a header, as in {@code attempt=2; max=3}. */
    private static final Pattern LATER_ATTEMPT = Pattern.compile("attempt=([2-9]|[1-9][0-9])");

    private final Semaphore work;

    /** The same places as {@link #work}, divided among tenants once the sender of a request is known. */
    private final RequestPlaces workOfSenders;

    private final UploadPlaces forms;
    private final UploadPlaces uploads;
    private final RequestPlaces downloads;
    private final FairShares shares;
    private final Duration patience;
    private final Lobby beforeWork;
    private final Lobby beforeUpload;

    /**
     * @param requests the most requests that are processed at once
     * @param patience the longest wait for a slot
     */
    Admission(int requests, Duration patience, FairShares shares, RequestPlaces.Owners owners) {
        this.patience = patience;
        this.beforeWork = new Lobby("requests", patience);
        this.beforeUpload = new Lobby("uploads", patience);
        this.shares = shares;
        this.work = new Semaphore(requests);
        this.workOfSenders = new RequestPlaces(requests, owners);
        this.uploads = new UploadPlaces(requests);
        this.forms = new UploadPlaces(Math.max(1, requests / REQUESTS_PER_FORM));
        this.downloads = new RequestPlaces(DOWNLOADS_PER_REQUEST * requests, owners);
    }

    /** Requests that may still begin. */
    int available() {
        return work.availablePermits();
    }

    /** Whether there is hardly a place left for another download. */
    boolean isShortOfDownloads() {
        return downloads.isShort();
    }

    @Override
    public MetricSet metrics() {
        MetricSet metrics = new MetricSet();
        metrics.include(beforeWork, "queue", "requests");
        metrics.include(beforeUpload, "queue", "uploads");
        return metrics;
    }

    /** Returns the handle of a new request, which holds no slot yet. */
    Place arrive(MeteredExchange exchange) {
        return new Place(exchange);
    }

    /** Whether a request changes nothing, so that its answer can still be refused. */
    static boolean isRead(String method, String operation) {
        return method.equals("GET") || operation.equals("DescribeReplicas");
    }

    /** File systems ask with a listing of very few keys whether a folder exists. It takes too little memory to wait for a turn. */
    private static boolean isProbe(Request request) {
        String limit = request.query().first("max-keys");
        return limit != null
                && limit.length() == 1
                && request.target().bucketName() != null
                && !request.query().contains("uploads")
                && !request.query().contains("uploadId");
    }

    /** The slots and memory that one request holds. Used by its thread. */
    final class Place implements AutoCloseable, Charge.Slot {
        private final BodyTransfer body;
        private final Headers headers;
        private final Charge charge;

        private boolean working;
        private boolean released;
        private @Nullable BucketId chargedTo;
        private @Nullable UploadPlaces receivingIn;

        /** A place in {@link #workOfSenders} or {@link #downloads}. */
        private RequestPlaces.Place share = RequestPlaces.Place.NONE;

        private RequestPlaces.Place connection = RequestPlaces.Place.NONE;
        private Identity sender = Identity.ANONYMOUS;
        private @Nullable Bucket bucket;

        private DocumentMemory.@Nullable Share memory;
        private @Nullable MemoryLease answer;
        private MemoryLease ofSender = MemoryLease.NONE;

        private Place(MeteredExchange exchange) {
            this.body = exchange.transfer();
            this.headers = exchange.head().headers();
            this.charge = exchange.charge();
        }

        /** Takes a slot for processing. SlowDown if none becomes free in time. */
        void work() throws RequestException {
            leave();
            awaitWork();
        }

        private void awaitWork() throws RequestException {
            try (Work.Scope _ = charge.waitingFor(Timing.Phase.ADMISSION)) {
                working = work.tryAcquire() || work.tryAcquire(patience.toNanos(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            if (!working) {
                throw new RequestException(RequestError.SLOW_DOWN).because("too many requests are in progress");
            }
        }

        /** Counts the slot for processing towards the sender's share. A request beyond that share leaves the slot to others while it waits. */
        private void workForSender() throws RequestException {
            Lobby.Attempt attempt = () -> share = workOfSenders.take(sender, bucket);
            leaveShare();
            if (!Lobby.succeeds(attempt)) {
                waitIn(beforeWork, attempt);
                awaitWork();
            }
        }

        private void waitIn(Lobby lobby, Lobby.Attempt attempt) throws RequestException {
            leave();
            charge.endTurn();
            try (Work.Scope _ = charge.waitingFor(Timing.Phase.ADMISSION)) {
                lobby.await(shares.owners().partyOf(sender, bucket), attempt);
            }
        }

        /** The request keeps the policies of its sender in memory from now on. */
        void sentBy(Identity sender) throws RequestException {
            MemoryLease before = ofSender;
            ofSender = shares.policies().hold(sender);
            before.close();
            this.sender = sender;
        }

        /** The request counts towards its sender's share from now on. An anonymous request counts for the owner of the bucket. */
        void isFor(@Nullable Bucket bucket) throws RequestException {
            this.bucket = bucket;
            leaveConnection();
            connection = shares.connections().take(sender, bucket);
            if (working) {
                workForSender();
            }
        }

        /** Whether the request is for a bucket that its sender's account does not own. */
        boolean isForeign() {
            return bucket != null
                    && !(sender instanceof Identity.Signed signed
                            && signed.accountId().equals(bucket.owner()));
        }

        /** Charges the authorised request, which may wait for a rate limit. A second attempt at the same bucket is free. */
        void charge(RequestClass kind) throws RequestException {
            if (bucket == null || !bucket.id().equals(chargedTo)) {
                charge.admit(sender, bucket, kind, this);
                chargedTo = bucket == null ? null : bucket.id();
            }
        }

        void chargeSource(Bucket source) throws RequestException {
            charge.admitSource(sender, source, this);
        }

        /** Waits until the store has room for a transfer of so many bytes. */
        void awaitTransfer(long bytes) throws RequestException {
            String attempt = headers.first("amz-sdk-request");
            charge.admitTransfer(
                    bytes, attempt != null && LATER_ATTEMPT.matcher(attempt).find(), this);
        }

        @Override
        public void release() {
            released = working;
            if (working) {
                leave();
            }
        }

        @Override
        public void reclaim() throws RequestException {
            if (released) {
                work();
                workForSender();
            }
        }

        /** Moves the request to a slot for reading the fields of a form, which identify its sender. */
        void readForm() throws RequestException {
            moveTo(forms);
        }

        /**
         * The request's body is about to be read. If some of it is still to come, the request counts as an upload until it is answered, so
         * that it is never refused for want of a place after the client has sent everything.
         */
        void upload() throws RequestException {
            if (!body.isComplete() && !Lobby.succeeds(() -> moveTo(uploads))) {
                waitIn(beforeUpload, () -> moveTo(uploads));
            }
        }

        /** Moves the request to a download slot. */
        void download() throws RequestException {
            RequestPlaces.Place next = downloads.take(sender, bucket);
            leave();
            share = next;
        }

        /** Waits for a turn to make a listing. Returns null if it needs none. */
        Turns.@Nullable Turn list(Request request) throws RequestException {
            try (Work.Scope _ = charge.waitingFor(Timing.Phase.ADMISSION)) {
                return isProbe(request)
                        ? null
                        : shares.listings().enter(shares.owners().partyOf(sender, bucket));
            }
        }

        /** Takes the memory for the answer to DeleteObjects, which cannot be refused once it has taken effect. */
        void expectDeletions(long bodyLength) throws RequestException {
            if (bodyLength < 0 || bodyLength > DocumentMemory.UNCOUNTED_BYTES) {
                expectAnswer(DELETIONS_BYTES);
            }
        }

        private void expectAnswer(int bytes) throws RequestException {
            if (answer == null) {
                answer = shares.answers().hold(shares.owners().partyOf(sender, bucket), bytes);
            }
        }

        /**
         * Prepares to send a document. A long one releases the request's slot, and a read is refused if there is no
         * memory for it.
         */
        void answerWith(ByteBuffer document, boolean ofRead) throws RequestException {
            if (document.remaining() > Exchange.SHORT_BODY_BYTES) {
                if (ofRead) {
                    expectAnswer(document.capacity());
                }
                leave();
            }
        }

        private void moveTo(UploadPlaces next) throws RequestException {
            if (next == receivingIn) {
                return;
            }
            if (!next.tryEnter(body, Party.of(sender, bucket))) {
                throw new RequestException(RequestError.SLOW_DOWN);
            }
            leave();
            receivingIn = next;
        }

        /** Takes over the memory of the request's document, and gives back any that was held before. */
        void holds(DocumentMemory.@Nullable Share document) {
            if (memory != null) {
                memory.close();
            }
            memory = document;
        }

        @Override
        public void close() {
            leave();
            leaveConnection();
            holds(null);
            if (answer != null) {
                answer.close();
                answer = null;
            }
            ofSender.close();
            ofSender = MemoryLease.NONE;
        }

        private void leave() {
            if (receivingIn != null) {
                receivingIn.leave(body);
                receivingIn = null;
            }
            if (working) {
                working = false;
                work.release();
            }
            leaveShare();
        }

        private void leaveConnection() {
            connection.close();
            connection = RequestPlaces.Place.NONE;
        }

        private void leaveShare() {
            share.close();
            share = RequestPlaces.Place.NONE;
        }
    }
}
