package io.coffer.gateway.api.admin;

import io.coffer.gateway.access.auth.Authenticator;
import io.coffer.gateway.access.browser.BrowserSessions;
import io.coffer.gateway.access.browser.SignedIn;
import io.coffer.gateway.access.request.Authentication;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.Browser;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Exchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.store.payload.PayloadCheck;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Identifies the sender of an admin request, by its signature or by a browser's session. Thread-safe. */
record AdminSenders(AdminService.Dependencies dependencies) {
    private static final Set<String> OWN_PAGE_OR_NONE = Set.of("same-origin", "none");

    Authentication authenticate(Request request, boolean secure, Optional<Route> route, Browser browser)
            throws AdminException, RequestException {
        Headers headers = request.headers();
        if (Authenticator.isPresigned(request)) {
            throw AdminException.denied(
                    "the admin interface takes no presigned links: put the signature into the Authorization header");
        }
        if (!headers.contains(BrowserSessions.HEADER) && !isDownloadOfBrowser(request, route)) {
            requireNotOfS3(request);
            return dependencies
                    .authenticator()
                    .authenticate(request, dependencies.clock().millis());
        }
        requireOwnSite(headers);
        SignedIn session = dependencies.browsers().require(request, secure);
        browser.uses(session);
        return new Authentication(session.identity(), PayloadCheck.UNSIGNED, Authenticator.ofSession(headers));
    }

    /** Whether a request without a session is that of the sign-in page, or the polling of a page whose session has run out. */
    boolean isIdlePage(Exchange exchange, Route route) {
        List<String> tokens = dependencies
                .browsers()
                .cookie()
                .in(exchange.head().headers(), exchange.peer().secure());
        return tokens.isEmpty()
                ? route.name().equals("GetSession")
                : tokens.stream().allMatch(dependencies.browsers()::hasExpired);
    }

    /** Links, pictures and videos cannot send a header. A proxy may have asked the browser for a password of its own. */
    private static boolean isDownloadOfBrowser(Request request, Optional<Route> route) throws RequestException {
        return request.method().equals("GET")
                && route.filter(found -> found.answer().shape() == Route.Shape.BYTES)
                        .isPresent()
                && Authenticator.serviceInHeader(request).isEmpty()
                && request.query().contains(BrowserSessions.PARAMETER);
    }

    /** Keeps other sites from signing a visitor in to an account of theirs. */
    static void requireOwnPage(Headers headers) throws AdminException {
        if (!headers.contains(BrowserSessions.HEADER)) {
            throw AdminException.denied("this needs the header " + BrowserSessions.HEADER + ": cookie");
        }
        requireOwnSite(headers);
    }

    /** Stored pages at the S3 port belong to the same site, so the browser sends the cookie with their requests too. */
    private static void requireOwnSite(Headers headers) throws AdminException {
        String site = headers.first("Sec-Fetch-Site");
        if (site != null && !OWN_PAGE_OR_NONE.contains(site)) {
            throw AdminException.denied("a session counts only for the console's own pages");
        }
    }

    /**
     * Applications sign S3 requests for keys that their visitors choose, such as {@code v1/keys}, so no signature that S3 would obey counts
     * here. With the bucket in the path there is no such signature, because {@code v1} is too short for the name of a bucket.
     */
    private void requireNotOfS3(Request request) throws AdminException, RequestException {
        if (Authenticator.serviceInHeader(request).equals("s3")
                && dependencies
                                .hosts()
                                .names()
                                .match(request.headers().first("host"))
                                .bucket()
                        != null) {
            throw AdminException.denied("this request is signed for the service s3 and the host name of a bucket:"
                    + " sign it for the service " + AdminService.SIGNING_SERVICE);
        }
    }
}
