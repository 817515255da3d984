package dev.usher.seats.plan;

import dev.usher.seats.proto.CorrectPlan;
import dev.usher.seats.proto.Plan;
import java.util.BitSet;

/**
 * What a correction does to the plan of an event. It passes over all seats, so it is computed once
 * for all events that have the plan. Immutable.
 */
public final class PlanChange {
  private final SeatPlan before;
  private final Plan after;
  private final boolean isEmpty;
  private final boolean keepsCategories;
  private final BitSet renamed;

  /** Reads only the changed and removed seats of the command. */
  public PlanChange(SeatPlan before, CorrectPlan command) {
    this.before = before;
    var corrected = PlanCorrections.apply(before.definition(), command);
    isEmpty = corrected.equals(before.definition());
    after = isEmpty ? before.definition() : before.history().continuedIn(corrected);
    keepsCategories =
        after.getCategoriesList().equals(before.definition().getCategoriesList())
            && PlanCorrections.countRecategorized(before, command) == 0;
    renamed = PlanCorrections.renamed(before, command);
  }

  public SeatPlan before() {
    return before;
  }

  /** The corrected plan with one more step of history. It is not checked. */
  public Plan after() {
    return after;
  }

  /** Whether the plan has the correction already. */
  public boolean isEmpty() {
    return isEmpty;
  }

  /** Whether the plan keeps its categories, and every seat its category. */
  public boolean keepsCategories() {
    return keepsCategories;
  }

  /** Counts how many of the seats at these positions get another name. */
  public int countRenamed(BitSet positions) {
    var both = (BitSet) positions.clone();
    both.and(renamed);
    return both.cardinality();
  }
}
