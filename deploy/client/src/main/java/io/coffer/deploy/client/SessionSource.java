package io.coffer.deploy.client;

import java.io.IOException;

/** Supplies the session that signs in place of a permanent key, where the store requires a second factor. */
public interface SessionSource {

    /** For callers that cannot give a one-time code. */
    SessionSource NONE = new SessionSource() {
        @Override
        public StoreClient.Target signerFor(StoreClient.Target key) {
            return key;
        }

        @Override
        public boolean recoverFrom(String errorCode) {
            return false;
        }
    };

    /** The same address with the present session, or the key itself if there is none. */
    StoreClient.Target signerFor(StoreClient.Target key);

    /** Returns whether the signer has changed, so that the refused call is worth repeating. */
    boolean recoverFrom(String errorCode) throws IOException;
}
