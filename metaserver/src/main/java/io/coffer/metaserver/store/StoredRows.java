package io.coffer.metaserver.store;

import java.util.Arrays;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;
import org.rocksdb.Status;

/** Rows as they are in RocksDB. */
final class StoredRows<V> implements Rows<V> {
    private final View.Decoder<V> decoder;
    private final byte[] from;
    private final @Nullable Slice end;
    private final ReadOptions options = new ReadOptions();
    private final RocksIterator iterator;
    private final @Nullable Steps steps;
    private final LongAdder steppedOver;
    private boolean valid;
    private byte @Nullable [] stoppedAt;

    StoredRows(
            RocksDB db,
            ColumnFamilyHandle family,
            View.Decoder<V> decoder,
            byte[] from,
            byte @Nullable [] to,
            @Nullable Snapshot snapshot,
            @Nullable Steps steps,
            LongAdder steppedOver) {
        this.steppedOver = steppedOver;
        this.decoder = decoder;
        this.steps = steps;
        this.from = from;
        end = to == null ? null : new Slice(to);
        if (end != null) {
            options.setIterateUpperBound(end);
        }
        if (snapshot != null) {
            options.setSnapshot(snapshot);
        }
        if (steps != null) {
            options.setMaxSkippableInternalKeys(steps.stride());
        }
        iterator = db.newIterator(family, options);
        try {
            iterator.seek(from);
            check();
        } catch (RuntimeException e) {
            // Nobody else can: there will be no object to be closed.
            close();
            throw e;
        }
    }

    private void check() {
        stoppedAt = null;
        valid = iterator.isValid();
        while (!valid) {
            try {
                iterator.status();
                return;
            } catch (RocksDBException e) {
                if (steps == null || e.getStatus() == null || e.getStatus().getCode() != Status.Code.Incomplete) {
                    throw new StoreException("can't read metadata", e);
                }
            }
            // It stands on no row, and its key is that of the last row it stepped over.
            byte[] passed = iterator.key();
            steppedOver.add(steps.stride());
            if (!steps.take(steps.stride())) {
                stoppedAt = passed;
                return;
            }
            iterator.seek(passed);
            valid = iterator.isValid();
        }
    }

    @Override
    public boolean valid() {
        return valid;
    }

    @Override
    public byte @Nullable [] stoppedAt() {
        return stoppedAt;
    }

    @Override
    public byte[] key() {
        return iterator.key();
    }

    @Override
    public V value() {
        return decoder.decodeStored(iterator.value());
    }

    @Override
    public void next() {
        iterator.next();
        check();
    }

    @Override
    public void seek(byte[] key) {
        iterator.seek(Arrays.compareUnsigned(key, from) < 0 ? from : key);
        check();
    }

    @Override
    public void close() {
        iterator.close();
        options.close();
        if (end != null) {
            end.close();
        }
    }
}
