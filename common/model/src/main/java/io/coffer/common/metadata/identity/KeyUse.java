package io.coffer.common.metadata.identity;

/**
 * When and from where a key signed a request.
 *
 * @param service such as {@code s3} or {@code iam}
 */
public record KeyUse(String accessKey, long millis, String address, String service) {}
