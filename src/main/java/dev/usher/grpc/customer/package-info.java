/**
 * Customers as staff see them: the search, one customer's file, merges and erasure. Start with
 * {@link dev.usher.grpc.customer.CustomerRpcHandler}. No buyer sees a profile, or anything more
 * after a merge.
 */
@NullMarked
package dev.usher.grpc.customer;

import org.jspecify.annotations.NullMarked;
