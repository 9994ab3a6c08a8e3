package io.coffer.common.checksum;

/**
 * Computes the MD5 of one object while other objects are being hashed. One thread at a time uses it, and its creator
 * must close it, whether or not it took the digest. A call may also hash the bytes of other streams, or wait while
 * another thread hashes this stream's bytes, for about 100 microseconds at most.
 */
public interface Md5Stream extends Checksummer, AutoCloseable {
    /** Discards the bytes that were not digested. The stream cannot be used again. */
    @Override
    void close();
}
