package dev.usher.room;

import dev.usher.directory.draw.Lots;

/** The queue of a drawn room: the sealed list by lot, then latecomers. Both count from 1. */
public final class QueueOrder {
  private final int[] numbers;
  private final int[] places;

  QueueOrder(Lots lots, int sealedCount) {
    this.numbers = lots.order(sealedCount);
    this.places = new int[sealedCount];
    for (int i = 0; i < sealedCount; i++) {
      places[numbers[i] - 1] = i + 1;
    }
  }

  public int placeOf(int number) {
    return number > places.length ? number : places[number - 1];
  }

  int numberAt(int place) {
    return place > numbers.length ? place : numbers[place - 1];
  }
}
