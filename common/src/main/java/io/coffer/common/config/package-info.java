/**
 * loads one file plus environment into records; refuses unknown keys
 *
 * <p>May use: Jackson.
 */
@NullMarked
package io.coffer.common.config;

import org.jspecify.annotations.NullMarked;
