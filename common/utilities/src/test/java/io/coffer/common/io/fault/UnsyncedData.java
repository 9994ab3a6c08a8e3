package io.coffer.common.io.fault;

/** Lets {@link FaultyFileSystem} discard a simulated file's unsynced data, to fail a sync as Linux does. */
interface UnsyncedData {
    /** Takes everything unsynced for clean: it still reads back, no later sync saves it, a crash loses it. */
    void discardUnsynced();
}
