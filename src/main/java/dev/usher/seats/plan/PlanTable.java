package dev.usher.seats.plan;

import dev.usher.seats.proto.Plan;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The plans of a seat group. A plan is kept exactly while a venue or event has it, so every replica
 * finds the same plans by their ids.
 */
public final class PlanTable {
  /** The estimated heap for one seat of a plan with its indexes. */
  private static final long SEAT_BYTES = 500;

  /**
   * @param users the venues and events that have the plan
   */
  public record Use(int seats, int users) {}

  private final Map<Plan, SeatPlan> byDefinition = new HashMap<>();
  private final Map<String, SeatPlan> byId = new HashMap<>();
  private final IdentityHashMap<SeatPlan, Integer> users = new IdentityHashMap<>();

  /** Returns the plan for one more user, who must {@link #release} it. */
  public SeatPlan acquire(Plan definition) {
    var plan = byDefinition.computeIfAbsent(definition, SeatPlan::new);
    byId.put(plan.id(), plan);
    users.merge(plan, 1, Integer::sum);
    return plan;
  }

  /** Forgets the plan after its last user. */
  public void release(SeatPlan plan) {
    if (users.merge(plan, -1, Integer::sum) == 0) {
      users.remove(plan);
      byId.remove(plan.id());
      byDefinition.remove(plan.definition());
    }
  }

  /** Returns a plan that a venue or event has. */
  public SeatPlan get(Plan definition) {
    return Objects.requireNonNull(byDefinition.get(definition), "a plan without a user");
  }

  public Optional<SeatPlan> find(String id) {
    return Optional.ofNullable(byId.get(id));
  }

  /** All plans by their ids. */
  public Map<String, Use> uses() {
    var uses = new HashMap<String, Use>();
    users.forEach((plan, count) -> uses.put(plan.id(), new Use(plan.count(), count)));
    return uses;
  }

  public int size() {
    return byId.size();
  }

  public long bytes() {
    return SEAT_BYTES * byId.values().stream().mapToLong(SeatPlan::count).sum();
  }

  public void clear() {
    byDefinition.clear();
    byId.clear();
    users.clear();
  }
}
