/**
 * Loads a file and the environment into records, and refuses unknown keys.
 *
 * <p>May use: Jackson.
 */
@NullMarked
package io.coffer.common.config;

import org.jspecify.annotations.NullMarked;
