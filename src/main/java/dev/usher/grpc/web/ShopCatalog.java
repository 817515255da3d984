package dev.usher.grpc.web;

import dev.usher.api.catalog.v1.Event;
import dev.usher.api.house.v1.House;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** What everybody may know about the house and its events. Never has a draft. */
public interface ShopCatalog {
  /**
   * @param address of its venue; may be empty
   */
  record ListedEvent(Event event, String address) {}

  /** From this node's replica, without the long texts. */
  CompletionStage<House> house();

  /** May lag behind. Fails if this node lacks the event and cannot ask a majority. */
  CompletionStage<Optional<ListedEvent>> event(String eventId);

  /** Those that have not begun or are still on sale. Lags behind only without a majority. */
  CompletionStage<List<Event>> comingEvents();
}
