package io.coffer.gateway.s3;

import io.coffer.gateway.http.BodyTransfer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A fixed number of places for requests whose bodies are still arriving. Thread-safe.
 *
 * <p>While a place is free, a client may be as slow as it likes. When none is, a new upload takes the place of a slow one, which is cut. That
 * one belongs to the account with the most places, and never to an account with fewer places than the newcomer's. Within the account it is
 * the one that has sent least, so that uploads which are far along finish even while the cut ones keep coming back.
 */
final class UploadPlaces {
    private final int capacity;

    /** The account of each upload, oldest upload first. Guarded by this, as is the next. */
    private final Map<BodyTransfer, String> uploads = new LinkedHashMap<>();

    private final Map<String, Integer> placesByAccount = new HashMap<>();

    UploadPlaces(int capacity) {
        this.capacity = capacity;
    }

    /** Gives the upload a place. Returns false if all are taken and no upload can be cut. */
    synchronized boolean tryEnter(BodyTransfer upload, String account) {
        if (uploads.size() >= capacity) {
            BodyTransfer slow = findSlow(placesOf(account));
            if (slow == null) {
                return false;
            }
            leave(slow);
            slow.cut();
        }
        uploads.put(upload, account);
        placesByAccount.merge(account, 1, Integer::sum);
        return true;
    }

    /** Finds the upload to cut among those of accounts that hold at least so many places. */
    private @Nullable BodyTransfer findSlow(int leastPlaces) {
        BodyTransfer found = null;
        int mostPlaces = leastPlaces;
        long fewestBytes = Long.MAX_VALUE;
        for (Map.Entry<BodyTransfer, String> entry : uploads.entrySet()) {
            BodyTransfer upload = entry.getKey();
            int places = placesOf(entry.getValue());
            if (places >= mostPlaces && upload.isSlow() && (places > mostPlaces || upload.bytesRead() < fewestBytes)) {
                found = upload;
                mostPlaces = places;
                fewestBytes = upload.bytesRead();
            }
        }
        return found;
    }

    private int placesOf(String account) {
        return placesByAccount.getOrDefault(account, 0);
    }

    /** Does nothing if the upload has lost its place already. */
    synchronized void leave(BodyTransfer upload) {
        String account = uploads.remove(upload);
        if (account != null) {
            placesByAccount.computeIfPresent(account, (_, places) -> places == 1 ? null : places - 1);
        }
    }
}
