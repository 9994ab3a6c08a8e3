/**
 * A client of a store's S3 and admin addresses, for the import and for declared state.
 *
 * <p>May use: Jackson.
 */
@NullMarked
package io.coffer.deploy.client;

import org.jspecify.annotations.NullMarked;
