package io.coffer.gateway.feature.website;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.core.xml.WebsiteConfiguration;
import io.coffer.gateway.feature.delivery.DeliveryAccess;
import io.coffer.gateway.feature.delivery.Visit;
import io.coffer.gateway.store.metadata.BucketDocuments;
import org.jspecify.annotations.Nullable;

/** Decides whether a bucket is served as a website, and what a visitor may have of it. Thread-safe. */
public record SiteRules(BucketDocuments documents, DeliveryAccess openness, AnonymousVisitors anonymous) {
    /** The configuration of a site that is served. Otherwise the refusal names the setting that is in the way. */
    public WebsiteConfiguration require(Bucket bucket, Switches switches) throws RequestException {
        if (!switches.get(Switch.WEBSITE)) {
            throw new RequestException(
                    RequestError.NO_SUCH_WEBSITE_CONFIGURATION,
                    "Websites are not served: " + switches.explain(Switch.WEBSITE) + ".");
        }
        if (switches.get(Switch.ACCESS_MODE) == Choices.AccessMode.WRITE_ONLY) {
            throw new RequestException(
                    RequestError.ACCESS_DENIED,
                    "Nothing is served from this bucket: " + switches.explain(Switch.ACCESS_MODE) + ".");
        }
        openness.requireEnabled(bucket);
        WebsiteConfiguration configuration = configuration(bucket);
        if (configuration == null) {
            throw new RequestException(RequestError.NO_SUCH_WEBSITE_CONFIGURATION)
                    .with("BucketName", bucket.name())
                    .with(
                            "Hint",
                            "Its owner sets one with: aws s3 website s3://" + bucket.name()
                                    + " --index-document index.html");
        }
        return configuration;
    }

    public Visitor visitor(Visit visit, Bucket bucket, Switches switches) throws RequestException {
        if (openness.of(bucket, switches).policy() == Choices.DeliveryPolicy.PUBLIC) {
            return anonymous.ofPublic(visit, bucket, switches);
        }
        return anonymous.of(visit, bucket, switches);
    }

    private @Nullable WebsiteConfiguration configuration(Bucket bucket) throws RequestException {
        return documents.find(bucket, DocumentKind.WEBSITE, WebsiteConfiguration.class, WebsiteConfiguration::parse);
    }
}
