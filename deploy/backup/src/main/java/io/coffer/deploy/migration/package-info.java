/** The texts of a migration: the changes that an operator agrees to, and the command that an older store asks for. */
@NullMarked
package io.coffer.deploy.migration;

import org.jspecify.annotations.NullMarked;
