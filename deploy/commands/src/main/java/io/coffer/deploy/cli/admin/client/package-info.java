/**
 * The client of the admin API for all commands: the address, the key, the sessions of the second factor, and the wording of failures.
 *
 * <p>May use: picocli, Jackson.
 */
@NullMarked
package io.coffer.deploy.cli.admin.client;

import org.jspecify.annotations.NullMarked;
