package dev.usher.house.model;

import java.util.List;

/**
 * One file of the old system, with either bookings or a voucher.
 *
 * @param voucher its name; empty for an import of tickets
 * @param settledMs from then on no copy of a slow call can import the file again
 */
public record ModelImport(
    String name, List<ModelBooking> bookings, String voucher, long settledMs) {}
