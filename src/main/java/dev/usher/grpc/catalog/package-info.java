/**
 * Venues, events and the house's settings. Start with {@link
 * dev.usher.grpc.catalog.CatalogGrpcService} or {@link dev.usher.grpc.catalog.HouseGrpcService}.
 */
@NullMarked
package dev.usher.grpc.catalog;

import org.jspecify.annotations.NullMarked;
