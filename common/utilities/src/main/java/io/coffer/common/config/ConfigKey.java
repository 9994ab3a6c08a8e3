package io.coffer.common.config;

/**
 * A configuration key, as the reference page lists it.
 *
 * @param path with dots between sections; {@code []} follows a list of sections
 * @param variable empty where no variable can set it
 * @param defaultValue as it would be written; empty where there is none
 */
public record ConfigKey(String path, String variable, String defaultValue, boolean isList) {}
