package io.coffer.deploy.client;

import java.io.IOException;

/** Supplies the session that signs in place of a permanent key, where the store requires a second factor. */
public interface SessionSource {

    /** The source for callers that cannot give a one-time code. It never has a session. */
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

    /** Returns the key's address with the current session's credentials, or the key itself if there is no session. */
    StoreClient.Target signerFor(StoreClient.Target key);

    /** Tries to get a new session after a refusal. Returns whether the signer has changed, so that the call is worth repeating. */
    boolean recoverFrom(String errorCode) throws IOException;
}
