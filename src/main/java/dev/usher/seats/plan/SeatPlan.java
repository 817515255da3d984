package dev.usher.seats.plan;

import dev.usher.raft.Bytes;
import dev.usher.replica.statemachine.StateDigest;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.PlanStandingArea;
import dev.usher.upgrade.Version4SeatOrder;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A seating plan with its indexes. Immutable. All events and venues with the same plan share one
 * object, because a plan needs far more memory than the state of its seats.
 */
public final class SeatPlan {
  private static final int ID_BYTES = 16;

  /** Venues can share a plan, and each can change its best seat. */
  private static final int MAX_BEST_SEATS_KEPT = 4;

  public static final SeatPlan EMPTY = new SeatPlan(Plan.getDefaultInstance());

  private final Plan definition;
  private final Bytes digest;
  private final String id;
  private final Map<String, Integer> positions;
  private final Map<String, String> idsByAlias = new HashMap<>();
  private final PlanHistory history;
  private final SeatLayout layout;
  private final SeatPlanGeometry rows;
  private final Map<Integer, SeatPlanGeometry> rowsByBestSeat = new ConcurrentHashMap<>();
  private volatile @Nullable SeatPlanGeometry version4Rows;
  private final SortedMap<Integer, Integer> spaces;
  private final Set<String> categoriesSoldAlone;
  private final Map<String, Set<String>> rowsBySection;

  SeatPlan(Plan definition) {
    this.definition = definition;
    this.digest = new StateDigest().add(definition).finish();
    this.id = idOf(digest);
    this.positions = HashMap.newHashMap(definition.getSeatsCount());
    for (int i = 0; i < definition.getSeatsCount(); i++) {
      positions.put(definition.getSeats(i).getSeatId(), i);
    }
    this.history = new PlanHistory(definition, positions);
    for (var seat : definition.getSeatsList()) {
      if (!seat.getAliasId().isEmpty() && !positions.containsKey(seat.getAliasId())) {
        idsByAlias.putIfAbsent(seat.getAliasId(), seat.getSeatId());
      }
    }
    this.layout = new SeatLayout(definition);
    this.rows = new SeatPlanGeometry(definition, layout.blocks(), layout::cost);
    this.spaces = CompanionSeats.spaces(definition, layout);
    this.categoriesSoldAlone =
        IntStream.range(0, definition.getSeatsCount())
            .filter(position -> !spaces.containsKey(position))
            .mapToObj(position -> definition.getSeats(position).getCategory())
            .collect(Collectors.toUnmodifiableSet());
    this.rowsBySection =
        Collections.unmodifiableMap(
            definition.getSeatsList().stream()
                .collect(
                    Collectors.groupingBy(
                        PlanSeat::getSection,
                        LinkedHashMap::new,
                        Collectors.mapping(PlanSeat::getRow, Collectors.toUnmodifiableSet()))));
  }

  /** The names of the rows, by the name of their section. The sections are in plan order. */
  public Map<String, Set<String>> rowsBySection() {
    return rowsBySection;
  }

  public Plan definition() {
    return definition;
  }

  /** Derived from the content. */
  public String id() {
    return id;
  }

  /** The {@link #id} of a plan with this definition. */
  public static String idOf(Plan definition) {
    return idOf(new StateDigest().add(definition).finish());
  }

  private static String idOf(Bytes digest) {
    return "p" + HexFormat.of().formatHex(digest.unsafeArray(), 0, ID_BYTES);
  }

  public Bytes digest() {
    return digest;
  }

  public SeatPlanGeometry rows() {
    return rows;
  }

  /** With the ranks of {@link #rows}, and this seat as the best place if the plan has it. */
  public SeatPlanGeometry rowsAround(String bestSeatId) {
    Integer best = positions.get(bestSeatId);
    if (best == null) {
      return rows;
    }
    if (rowsByBestSeat.size() > MAX_BEST_SEATS_KEPT) {
      rowsByBestSeat.clear();
    }
    return rowsByBestSeat.computeIfAbsent(best, place -> rows.by(seat -> layout.cost(seat, place)));
  }

  public PlanHistory history() {
    return history;
  }

  public SeatLayout layout() {
    return layout;
  }

  /** By which the log chooses below cluster version 5. Its ranks are not those of {@link #rows}. */
  public SeatPlanGeometry version4Rows() {
    var old = version4Rows;
    if (old == null) {
      var seats = definition.getSeatsList();
      old =
          new SeatPlanGeometry(
              definition, Version4SeatOrder.blocks(seats), Version4SeatOrder.distances(seats));
      version4Rows = old;
    }
    return old;
  }

  public int count() {
    return definition.getSeatsCount();
  }

  public Optional<PlanStandingArea> standingArea(String areaId) {
    return definition.getStandingAreasList().stream()
        .filter(area -> area.getAreaId().equals(areaId))
        .findFirst();
  }

  /** The position of each companion seat's wheelchair space, by the position of the seat. */
  public SortedMap<Integer, Integer> companionSpaces() {
    return spaces;
  }

  /** Whether the category has a seat that does not come with a wheelchair space only. */
  public boolean isSoldAlone(String category) {
    return categoriesSoldAlone.contains(category);
  }

  /** Whether each companion seat in a range of ranks has its wheelchair space in the range. */
  public boolean hasAllSpaces(int fromRank, int toRank) {
    for (int rank = fromRank; rank < toRank; rank++) {
      Integer space = spaces.get(rows.position(rank));
      if (space != null && (rows.rank(space) < fromRank || rows.rank(space) >= toRank)) {
        return false;
      }
    }
    return true;
  }

  /** The id of the space to which the companion seat at this position belongs. */
  public Optional<String> wheelchairSpace(int position) {
    return Optional.ofNullable(companionSpaces().get(position))
        .map(space -> seat(space).getSeatId());
  }

  public PlanSeat seat(int position) {
    return definition.getSeats(position);
  }

  public boolean hasAliases() {
    return !idsByAlias.isEmpty();
  }

  /** Replaces each id that an earlier release gave a seat by the one that it has. */
  public List<String> ownIds(List<String> ids) {
    return ids.stream().map(each -> idsByAlias.getOrDefault(each, each)).toList();
  }

  /** Index into the plan; null if it has no such seat. */
  public @Nullable Integer position(String seatId) {
    return positions.get(seatId);
  }

  /** For seats that must exist, because they were checked before. */
  public int requirePosition(String seatId) {
    Integer position = positions.get(seatId);
    if (position == null) {
      throw new IllegalStateException("no seat " + seatId);
    }
    return position;
  }
}
