package dev.usher.seats;

import dev.usher.seats.proto.ExchangeCommand;
import dev.usher.seats.proto.ExchangeLock;
import dev.usher.seats.proto.SeatResult;
import java.util.List;

/** Read access to a seat group's exchanges. Use it only inside a query of a {@code Replica}. */
public interface ExchangeView {
  List<ExchangeLock> locks();

  /** What a command that locks tickets would answer. */
  SeatResult previewLock(ExchangeCommand command, long nowMs);
}
