package io.coffer.gateway.core.policy;

/**
 * Whether a principal may do one action to one resource.
 *
 * @param action of S3, spelled as {@link S3Actions} spells it, or of another service in any case
 */
public record Question(Principal who, String action, Resource resource, PolicyFacts facts) {}
