package io.coffer.gateway.api.web;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.access.log.LoggedRequest;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.host.BucketHost;
import io.coffer.gateway.core.host.HostMatch;
import io.coffer.gateway.core.http.Exchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.core.xml.WebsiteConfiguration;
import io.coffer.gateway.feature.delivery.Visit;
import io.coffer.gateway.feature.website.SiteRules;
import io.coffer.gateway.feature.website.Visitor;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.object.BucketLister;

/** The website host of every bucket. It is given nothing with which it could write. Thread-safe. */
public final class Websites implements BucketHost {
    private final Dependencies dependencies;

    /** The dependencies of websites. */
    public record Dependencies(
            Serving serving, BucketCache buckets, BucketLister lister, SwitchSource switches, SiteRules rules) {}

    public Websites(Dependencies dependencies) {
        this.dependencies = dependencies;
    }

    @Override
    public void handle(Exchange exchange, HostMatch host) {
        dependencies
                .serving()
                .visits()
                .handle(
                        exchange,
                        LoggedRequest.Host.WEBSITE,
                        (visit, slot) -> answer(visit, slot, host),
                        ErrorPage::of);
    }

    private S3Response answer(Visit visit, Visits.Slot slot, HostMatch host) throws RequestException {
        Bucket bucket = dependencies.buckets().getPublished(host.bucketName(), host.tenant());
        if (!host.isOf(bucket)) {
            throw new RequestException(RequestError.NO_SUCH_BUCKET).with("BucketName", host.bucketName());
        }
        visit.isFor(bucket);
        Switches switches = dependencies.switches().ofBucket(bucket);
        if (!visit.peer().secure() && switches.get(Switch.TRANSPORT) == Choices.Transport.HTTPS_ONLY) {
            throw new RequestException(
                    RequestError.ACCESS_DENIED,
                    "This site must be asked for by HTTPS: " + switches.explain(Switch.TRANSPORT) + ".");
        }
        WebsiteConfiguration configuration = dependencies.rules().require(bucket, switches);
        S3Response preflight = dependencies.serving().cors().apply(visit, bucket);
        if (preflight != null) {
            return preflight;
        }
        Request request = Request.parse("GET", visit.head().target(), Headers.EMPTY, null);
        Visitor visitor = dependencies.rules().visitor(visit, bucket, switches);
        FolderListing listing = switches.get(Switch.FOLDER_LISTING)
                ? new FolderListing(
                        dependencies.lister(), bucket, visitor, configuration.indexSuffix(), "", request.query())
                : null;
        WebsiteLookup.Options options = new WebsiteLookup.Options(switches.get(Switch.SINGLE_PAGE), listing);
        return new WebsiteLookup(dependencies.serving().objects(), visit, slot, bucket, configuration, visitor, options)
                .answer(request);
    }
}
