package io.coffer.gateway.feature.delivery.link;

import io.coffer.gateway.access.work.Issuers;

/**
 * A link that was made through the admin API. It is valid for as long as its bucket lists it, so it needs no signature.
 *
 * @param passwordHash empty if it has no password
 * @param maker the text from {@link Issuers#record}
 */
public record ListedLink(String id, String secret, Pass pass, String passwordHash, long createdMillis, String maker) {
    public String token() {
        return 'l' + id + '-' + secret;
    }

    public Issuers.Stored issuer() {
        return new Issuers.Stored(maker, createdMillis);
    }

    @Override
    public String toString() {
        return "link " + id;
    }
}
