package dev.usher.booking.audit;

import dev.usher.payment.PaymentProvider;
import dev.usher.payment.PaymentProvider.Payment;
import dev.usher.payment.PaymentProvider.PaymentState;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.ticket.WayToPay;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Payments, bookings and ledger records in a temporary file, split by booking id into {@value
 * #PARTS} parts: the payments of a booking are in its part, and only one part has to be in memory.
 * First add everything, then read the parts. The operating system deletes the file when it is
 * closed or the process ends. Not thread-safe.
 */
final class ReconciliationSpillFile implements AutoCloseable {
  static final int PARTS = 256;

  /** A part is written to disk once it has buffered this many bytes. */
  private static final int BLOCK_BYTES = 16 << 10;

  private static final int PAYMENT = 1;
  private static final int BOOKING = 2;
  private static final int RECORD = 3;
  private static final int OF_ORDER = 4;

  /**
   * One part of the file: all that was added for its booking ids, in the order of adding. It also
   * has the bookings that belong to its orders.
   */
  record Part(
      List<Payment> payments,
      List<BookingRecord> bookings,
      List<LedgerRecord> records,
      List<BookingRecord> ofOrders) {}

  private record Block(long position, int size) {}

  private static final class PartWriter {
    final List<Block> blocks = new ArrayList<>();
    final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    final DataOutputStream out = new DataOutputStream(buffer);
  }

  private final FileChannel file;
  private final List<PartWriter> parts = Stream.generate(PartWriter::new).limit(PARTS).toList();

  private ReconciliationSpillFile(FileChannel file) {
    this.file = file;
  }

  /**
   * @param directory on a disk with room for all payments and bookings
   */
  static ReconciliationSpillFile create(Path directory) {
    try {
      return new ReconciliationSpillFile(
          FileChannel.open(
              Files.createTempFile(directory, "reconcile", ".tmp"),
              StandardOpenOption.READ,
              StandardOpenOption.WRITE,
              StandardOpenOption.DELETE_ON_CLOSE));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create a temporary file in " + directory, e);
    }
  }

  void add(Payment payment) {
    add(
        payment.bookingId(),
        out -> {
          out.writeByte(PAYMENT);
          write(payment, out);
        });
  }

  void add(BookingRecord booking) {
    add(
        booking.getBookingId(),
        out -> {
          out.writeByte(BOOKING);
          booking.writeDelimitedTo(out);
        });
    if (Orders.isPart(booking)) {
      add(
          booking.getOrderId(),
          out -> {
            out.writeByte(OF_ORDER);
            booking.writeDelimitedTo(out);
          });
    }
  }

  void add(LedgerRecord record) {
    add(
        record.getBookingId(),
        out -> {
          out.writeByte(RECORD);
          record.writeDelimitedTo(out);
        });
  }

  private interface Entry {
    void writeTo(DataOutputStream out) throws IOException;
  }

  private void add(String bookingId, Entry entry) {
    var part = parts.get(Math.floorMod(bookingId.hashCode(), PARTS));
    try {
      entry.writeTo(part.out);
      if (part.buffer.size() >= BLOCK_BYTES) {
        var block = ByteBuffer.wrap(part.buffer.toByteArray());
        part.blocks.add(new Block(file.size(), block.remaining()));
        file.position(file.size());
        while (block.hasRemaining()) {
          file.write(block);
        }
        part.buffer.reset();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write payments and bookings to compare", e);
    }
  }

  /** Reads each part when the stream gets to it. */
  Stream<Part> parts() {
    return parts.stream().map(this::read);
  }

  private Part read(PartWriter written) {
    var part = new Part(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    try {
      for (var block : written.blocks) {
        var bytes = ByteBuffer.allocate(block.size());
        while (bytes.hasRemaining()) {
          if (file.read(bytes, block.position() + bytes.position()) < 0) {
            throw new IOException("the temporary file was truncated");
          }
        }
        read(bytes.array(), part);
      }
      read(written.buffer.toByteArray(), part);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read payments and bookings to compare", e);
    }
    return part;
  }

  private static void read(byte[] bytes, Part part) throws IOException {
    var in = new DataInputStream(new ByteArrayInputStream(bytes));
    while (in.available() > 0) {
      switch (in.readByte()) {
        case PAYMENT -> part.payments().add(readPayment(in));
        case BOOKING -> part.bookings().add(BookingRecord.parseDelimitedFrom(in));
        case OF_ORDER -> part.ofOrders().add(BookingRecord.parseDelimitedFrom(in));
        case RECORD -> part.records().add(LedgerRecord.parseDelimitedFrom(in));
        default -> throw new IOException("the temporary file is damaged");
      }
    }
  }

  /** Omits fields that the audit does not need: decline code, next action, number and address. */
  private static void write(Payment payment, DataOutputStream out) throws IOException {
    out.writeUTF(payment.paymentId());
    out.writeUTF(payment.state().name());
    out.writeUTF(payment.userId());
    out.writeUTF(payment.bookingName());
    out.writeUTF(payment.bookingId());
    out.writeLong(payment.amountMinor());
    out.writeLong(payment.capturedMinor());
    out.writeLong(payment.refundedMinor());
    out.writeUTF(payment.currency());
    out.writeLong(payment.createTimeMs());
    out.writeBoolean(payment.ownCluster());
    out.writeUTF(payment.way().field());
    out.writeUTF(payment.label().seats());
  }

  private static Payment readPayment(DataInputStream in) throws IOException {
    var paymentId = in.readUTF();
    var state = PaymentState.valueOf(in.readUTF());
    var userId = in.readUTF();
    var bookingName = in.readUTF();
    var bookingId = in.readUTF();
    long amountMinor = in.readLong();
    long capturedMinor = in.readLong();
    long refundedMinor = in.readLong();
    var currency = in.readUTF();
    long createTimeMs = in.readLong();
    boolean ownCluster = in.readBoolean();
    return new Payment(
        paymentId,
        state,
        userId,
        bookingName,
        bookingId,
        amountMinor,
        capturedMinor,
        refundedMinor,
        currency,
        createTimeMs,
        Optional.empty(),
        Optional.empty(),
        ownCluster,
        WayToPay.ofField(in.readUTF()),
        new PaymentProvider.PaymentLabel("", "", in.readUTF()),
        "");
  }

  @Override
  public void close() {
    try {
      file.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
