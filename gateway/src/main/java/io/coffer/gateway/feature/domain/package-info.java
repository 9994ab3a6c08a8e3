/** The own domains of sites, such as www.example.com for a bucket, with their certificates: how they are kept, and what is in force. */
@NullMarked
package io.coffer.gateway.feature.domain;

import org.jspecify.annotations.NullMarked;
