/** The command that undoes an attack with the ordinary calls of the admin API. */
@NullMarked
package io.coffer.deploy.cli.admin.attack;

import org.jspecify.annotations.NullMarked;
