package io.coffer.common.metadata.remote;

import com.google.protobuf.MessageLite;
import io.grpc.stub.CallStreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Batches the items that many threads send on one stream. Each message carries the items that accumulated while the previous one was
 * sent, so a busy stream costs less for each item and a single caller does not wait. Items are buffered until the other side accepts
 * them, and senders must bound their number. Thread-safe.
 *
 * @param <E> the type of the items
 * @param <M> the messages of the stream
 */
public final class MessageBatcher<E extends MessageBatcher.Item, M> {
    /** The size limit of a message. Only a message with a single item can be larger. */
    private static final int MESSAGE_BYTES = 128 << 10;

    private final CallStreamObserver<M> out;
    private final Function<List<E>, M> message;
    private final Queue<E> waiting = new ConcurrentLinkedQueue<>();

    /** Counts the requests to drain the queue since the current drain began. The thread that raises it from zero drains the queue. */
    private final AtomicInteger reasons = new AtomicInteger();

    private volatile boolean finishing;
    private volatile boolean over;

    /** A part of a message. */
    public interface Item {
        MessageLite content();

        /** Called once, when the item has been handed to the connection or has been dropped. */
        void left();
    }

    /** @param out a stream that has not started yet, because its ready handler can be set only before that */
    public MessageBatcher(CallStreamObserver<M> out, Function<List<E>, M> message) {
        this.out = out;
        this.message = message;
        out.setOnReadyHandler(this::look);
    }

    public void send(E item) {
        waiting.add(item);
        look();
    }

    /**
     * Runs an action that sends several items, and batches them into few messages unless a drain is already running.
     * The action should be quick, because it delays all other senders.
     */
    public void together(Runnable sends) {
        boolean first = reasons.getAndIncrement() == 0;
        try {
            sends.run();
        } finally {
            if (first) {
                drain();
            }
        }
    }

    /** Completes the stream from this side once all queued items have been sent. */
    public void finish() {
        finishing = true;
        look();
    }

    /** Records that the stream has ended, and drops the queued items. */
    public void ended() {
        over = true;
        look();
    }

    private void look() {
        if (reasons.getAndIncrement() == 0) {
            drain();
        }
    }

    private void drain() {
        int seen = reasons.get();
        do {
            while (!over && !waiting.isEmpty() && out.isReady()) {
                sendOne();
            }
            if (over) {
                for (E item = waiting.poll(); item != null; item = waiting.poll()) {
                    item.left();
                }
            } else if (finishing && waiting.isEmpty()) {
                over = true;
                out.onCompleted();
            }
            seen = reasons.addAndGet(-seen);
        } while (seen != 0);
    }

    private void sendOne() {
        List<E> items = new ArrayList<>();
        int bytes = 0;
        E next = waiting.peek();
        while (next != null && (items.isEmpty() || bytes + next.content().getSerializedSize() <= MESSAGE_BYTES)) {
            bytes += next.content().getSerializedSize();
            items.add(waiting.remove());
            next = waiting.peek();
        }
        try {
            out.onNext(message.apply(items));
        } catch (RuntimeException e) {
            // The stream was cancelled, and gRPC reports that to its listener too.
            over = true;
        }
        items.forEach(Item::left);
    }
}
