package io.coffer.gateway.access.request;

import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.store.payload.PayloadCheck;

/**
 * Who sent a request, and what the signature promises about its body.
 *
 * @param headers those of the request, and those that its signed query stands for
 */
public record Authentication(Identity identity, PayloadCheck payload, Headers headers) {}
