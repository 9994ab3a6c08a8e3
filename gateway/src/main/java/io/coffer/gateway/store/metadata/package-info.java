/**
 * Calls to metaservers and dataservers: conversion, retry, hedging.
 *
 * <p>May use: gRPC, protobuf.
 */
@NullMarked
package io.coffer.gateway.store.metadata;

import org.jspecify.annotations.NullMarked;
