/** Swift's API and a cloud's Keystone, with their real clients. */
@NullMarked
package io.coffer.it.swift;

import org.jspecify.annotations.NullMarked;
