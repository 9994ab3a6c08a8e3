package io.coffer.it.model;

import io.coffer.it.StoreProcess;

/** The key pair of a site's root account. */
record RootKey(String accessKey, String secretKey) {
    static final RootKey FIRST = new RootKey(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
}
