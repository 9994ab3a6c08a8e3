/** The values, commands, queries and replies about accounts and access keys. */
@NullMarked
package io.coffer.common.metadata.account;

import org.jspecify.annotations.NullMarked;
