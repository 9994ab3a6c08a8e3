/**
 * The parts that the groups of admin commands share: their superclass, common options, questions and tables.
 *
 * <p>May use: picocli, Jackson.
 */
@NullMarked
package io.coffer.deploy.cli.admin.shared;

import org.jspecify.annotations.NullMarked;
