/**
 * OrderService: orders and the vouchers of buyers. Start with {@link
 * dev.usher.grpc.order.OrderRpcHandler}.
 */
@NullMarked
package dev.usher.grpc.order;

import org.jspecify.annotations.NullMarked;
