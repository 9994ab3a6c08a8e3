package io.coffer.gateway.access.meter;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.identity.Subjects;
import io.coffer.common.metadata.rate.Rate;
import io.coffer.common.trace.Timing;
import io.coffer.common.trace.Work;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.access.share.TransferQueue;
import io.coffer.gateway.access.share.Turns;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.Principal;
import io.coffer.gateway.core.sender.Identity;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Charges one request to its payer: counts it, and delays it and its bytes for rate limits and turns. Used by the request's thread. */
public final class Charge {
    private final Metering metering;
    private final Timing timing = Timing.current();

    private @Nullable Payer payer;
    private Meter meter = Meter.NONE;
    private RequestClass kind = RequestClass.READ;
    private Turns.@Nullable Turn turn;
    private TransferQueue.@Nullable Transfer transfer;
    private long waitedNanos;
    private long sentBytes;
    private boolean takesTurns = true;
    private volatile boolean delayed;

    /** The bytes of a form or a document that were read before the request was authorised. */
    private long earlyBytes;

    /** A slot that a request gives up while it waits, so that a limited tenant cannot occupy the slots of its neighbours. */
    public interface Slot {
        void release();

        default void reclaim() throws RequestException {}
    }

    /** @param holders is filled at its first use */
    private record Payer(
            Identity sender, @Nullable Bucket bucket, AccountId account, String tenant, List<String> holders) {
        Payer(Identity sender, @Nullable Bucket bucket, AccountId account, String tenant) {
            this(sender, bucket, account, tenant, new ArrayList<>());
        }

        /** The narrowest holder comes first, so that its waiting requests stay out of the queues of the wider ones. */
        @Override
        public List<String> holders() {
            if (!holders.isEmpty()) {
                return holders;
            }
            if (sender instanceof Identity.Signed signed) {
                // A session of a role counts for the user who has assumed it.
                holders.add(Subjects.ofEntity(
                        signed.principal() instanceof Principal.User user
                                ? user.id()
                                : signed.standing().lineage().entity()));
            }
            if (bucket != null) {
                holders.add(Subjects.ofBucket(bucket.id()));
            }
            holders.add(Subjects.ofAccount(account));
            holders.add(Subjects.ofTenant(tenant));
            return holders;
        }
    }

    Charge(Metering metering) {
        this.metering = metering;
    }

    /** Admits a request once it is authorised, so that strangers cannot spend the limits or the money of an owner. SlowDown. */
    public void admit(Identity sender, @Nullable Bucket bucket, RequestClass requestClass, Slot slot)
            throws RequestException {
        Payer next = payer(sender, bucket);
        if (next == null) {
            return;
        }
        payer = next;
        kind = requestClass;
        waitedNanos = 0;
        meter = count(next, kind, slot);
        if (earlyBytes > 0) {
            payEarlyBytes(slot);
        }
        beginTurn();
    }

    /** Admits the read of a copy's source, for which the owner of the source pays. SlowDown. */
    public void admitSource(Identity sender, Bucket source, Slot slot) throws RequestException {
        count(Objects.requireNonNull(payer(sender, source)), RequestClass.READ, slot);
        // A copy would keep its turn for seconds.
        endTurn();
    }

    /**
     * Waits in the {@link TransferQueue} before the request moves so many bytes of an object. SlowDown.
     *
     * @param bytes negative if unknown
     */
    public void admitTransfer(long bytes, boolean isRepeated, Slot slot) throws RequestException {
        if (transfer != null || payer == null || bytes >= 0 && bytes <= TransferQueue.MAX_SHORT_BYTES) {
            return;
        }
        endTurn();
        slot.release();
        try (Work.Scope _ = waitingFor(Timing.Phase.ADMISSION)) {
            transfer = metering.transfers()
                    .enter(new TransferQueue.Arrival(
                            Party.of(payer.account(), payer.tenant()), bytes, kind == RequestClass.READ, isRepeated));
        }
        slot.reclaim();
    }

    private @Nullable Payer payer(Identity sender, @Nullable Bucket bucket) throws RequestException {
        if (sender instanceof Identity.Signed signed
                && (bucket == null || bucket.owner().equals(signed.accountId()))) {
            return new Payer(sender, bucket, signed.accountId(), signed.tenant());
        }
        return bucket == null
                ? null
                : new Payer(sender, bucket, bucket.owner(), metering.owners().tenantOf(bucket.owner()));
    }

    private Meter count(Payer charged, RequestClass requestClass, Slot slot) throws RequestException {
        Rate rate = switch (requestClass) {
            case READ -> Rate.READS;
            case WRITE, DELETE -> Rate.WRITES;
            case LIST -> Rate.LISTS;
        };
        List<Throttle> owed = takeAvailable(throttles(charged, rate), 1);
        if (!owed.isEmpty()) {
            endTurn();
            slot.release();
            for (Throttle throttle : owed) {
                if (!throttle.tryTake(1)) {
                    long start = System.nanoTime();
                    try (Work.Scope _ = waitingFor(Timing.Phase.LIMIT)) {
                        throttle.awaitRequest(metering.patience().toNanos() - waitedNanos);
                    }
                    waitedNanos += System.nanoTime() - start;
                }
            }
            slot.reclaim();
        }
        Meter counting = metering.meters().of(charged.account(), charged.bucket());
        counting.request(requestClass);
        return counting;
    }

    private void payEarlyBytes(Slot slot) throws RequestException {
        long bytes = earlyBytes;
        earlyBytes = 0;
        meter.received(bytes);
        if (inbound().isEmpty()) {
            return;
        }
        slot.release();
        try {
            // A debt for all of them at once would silence the holder's other uploads.
            while (bytes > 0) {
                List<Throttle> limits = inbound();
                int slice = sliceBytes(limits, Math.toIntExact(bytes));
                await(limits, slice);
                bytes -= slice;
            }
        } catch (InterruptedIOException e) {
            throw new RequestException(RequestError.SERVICE_UNAVAILABLE);
        }
        slot.reclaim();
    }

    /** The limits on the request's body. They are looked up for each piece, so that a change reaches running transfers. */
    List<Throttle> inbound() {
        return throttles(payer, Rate.BYTES_IN);
    }

    /** The limits on a streamed response. A website may answer a listing with an object, such as its error page. */
    List<Throttle> outbound() {
        return kind == RequestClass.READ || kind == RequestClass.LIST ? throttles(payer, Rate.BYTES_OUT) : List.of();
    }

    private List<Throttle> throttles(@Nullable Payer charged, Rate rate) {
        if (charged == null || metering.throttles().isEmpty()) {
            return List.of();
        }
        List<Throttle> found = new ArrayList<>();
        for (String holder : charged.holders()) {
            Throttle throttle = metering.throttles().find(holder, rate);
            if (throttle != null) {
                found.add(throttle);
            }
        }
        return List.copyOf(found);
    }

    static int sliceBytes(List<Throttle> throttles, int wanted) {
        int bytes = wanted;
        for (Throttle throttle : throttles) {
            bytes = Math.min(bytes, throttle.sliceBytes());
        }
        return bytes;
    }

    /** Takes from one throttle after the other until one has no tokens, and returns that one with the rest. */
    static List<Throttle> takeAvailable(List<Throttle> throttles, long amount) {
        for (int i = 0; i < throttles.size(); i++) {
            if (!throttles.get(i).tryTake(amount)) {
                return throttles.subList(i, throttles.size());
            }
        }
        return List.of();
    }

    void await(List<Throttle> throttles, long bytes) throws InterruptedIOException {
        for (Throttle throttle : throttles) {
            if (!throttle.tryTake(bytes)) {
                endTurn();
                delayed = true;
                try (Work.Scope _ = waitingFor(Timing.Phase.LIMIT)) {
                    throttle.awaitBytes(bytes);
                }
                delayed = false;
            }
        }
    }

    public Work.Scope waitingFor(Timing.Phase phase) {
        return timing.in(phase);
    }

    /** Counts an error for the request's payer, or for its sender if it was refused before it had one. */
    public void failed(Identity sender) {
        if (payer != null) {
            meter.failed();
        } else if (sender instanceof Identity.Signed signed) {
            metering.meters().of(signed.accountId(), null).failed();
        }
    }

    /** Whether a transfer is waiting for a limit. Any thread may ask. */
    boolean isDelayed() {
        return delayed;
    }

    void received(long bytes) {
        if (payer == null) {
            earlyBytes += bytes;
        } else {
            meter.received(bytes);
        }
    }

    void sent(long bytes) {
        sentBytes += bytes;
        meter.sent(bytes);
    }

    /** The bytes of the response's body so far. */
    public long sentBytes() {
        return sentBytes;
    }

    /** Takes the turns for the next step of work: that of a transfer, and another if the gateway is overloaded. */
    void beginTurn() {
        try (Work.Scope _ = waitingFor(Timing.Phase.ADMISSION)) {
            awaitTurns();
        }
    }

    private void awaitTurns() {
        if (transfer != null) {
            transfer.resume();
        }
        if (takesTurns && turn == null && payer != null) {
            try {
                turn = metering.overload().enter(payer.account(), payer.tenant());
            } catch (RequestException waitedTooLong) {
                // The holders of the turns may be waiting for a failed node.
                takesTurns = false;
            }
        }
    }

    /** Call it before a wait for anything but the store. */
    public void endTurn() {
        if (transfer != null) {
            transfer.pause();
        }
        if (turn != null) {
            turn.close();
            turn = null;
        }
    }

    boolean hasTurn() {
        return turn != null || transfer != null && transfer.isWorking();
    }
}
