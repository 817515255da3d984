package dev.usher.house.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.house.model.ModelNight.Place;
import dev.usher.house.model.ModelPurchase.Channel;
import dev.usher.house.model.ModelShow.Tariff;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The guide's series: 89.00 for three dates, or 60.00 for the reduced kind. */
class ModelSharesTest {
  private static final Place FULL = new Place("stalls-b-1", "full");
  private static final Place REDUCED = new Place("stalls-b-2", "reduced");

  private final ModelSeat ann = new ModelSeat("", "", "");
  private final ModelSeat ben = new ModelSeat("", "", "");
  private final List<ModelShow> dates =
      List.of(show("a", 3350, 1000), show("b", 4650, 2000), show("c", 2800, 4000));

  private static Tariff tariff(long full, long reduced) {
    return new Tariff(new TreeMap<>(Map.of("full/Standard", full, "reduced/Standard", reduced)), 0);
  }

  private static ModelShow show(String name, long full, long reduced) {
    return new ModelShow(name, tariff(full, reduced), false, Map.of(), () -> 0);
  }

  /** Returns the shares after Usher has shown these sums for a full and a reduced seat. */
  private ModelShares shown(long first, long second, long third) {
    return compared(List.of(), Map.of(ann, FULL, ben, REDUCED), first, second, third);
  }

  /** The same for one new seat at the full price, beside these agreed seats. */
  private ModelShares added(List<ModelSeat> agreed, long... sums) {
    return compared(agreed, Map.of(ann, FULL), sums);
  }

  private ModelShares compared(List<ModelSeat> agreed, Map<ModelSeat, Place> seats, long... sums) {
    var evenings =
        dates.stream().map(each -> new ModelPurchase(each, Channel.EXCHANGE, "", "", 0, () -> 0));
    var shares =
        new ModelShares(agreed, evenings.toList(), kind -> kind.equals("full") ? 8900 : 6000);
    shares.compare(
        seats, Map.of(dates.get(0), sums[0], dates.get(1), sums[1], dates.get(2), sums[2]));
    return shares;
  }

  private Stream<Long> of(ModelShares shares, Place place) {
    return dates.stream().map(date -> shares.of(ann, place, date));
  }

  @Test
  void twoNewKindsHaveExactShares() {
    var shares = shown(2761 + 857, 3832 + 1714, 2307 + 3429);

    assertThat(of(shares, FULL)).containsExactly(2761L, 3832L, 2307L);
    assertThat(of(shares, REDUCED)).containsExactly(857L, 1714L, 3429L);
  }

  @Test
  void aNewSeatTakesAllItsSharesFromOneAgreedSeat() {
    var cheap = new ModelSeat(FULL.seat(), "Standard", "full");
    var dear = new ModelSeat("stalls-b-3", "Standard", "full");
    dates.forEach(date -> cheap.shares.put(date, 10L));
    dates.forEach(date -> dear.shares.put(date, 20L));

    assertThat(of(added(List.of(cheap, dear), 10, 10, 10), FULL)).containsOnly(10L);
    assertThat(of(added(List.of(cheap, dear), 20, 20, 20), FULL)).containsOnly(20L);
    assertThatThrownBy(() -> added(List.of(cheap, dear), 10, 20, 10)).hasMessageContaining("G27");
  }

  @Test
  void aCentAtTheWrongDateIsFound() {
    assertThatThrownBy(() -> shown(2761 + 858, 3832 + 1714, 2307 + 3428))
        .hasMessageContaining("G27");
  }

  @Test
  void pricesThatChangeDuringTheCallMayCountOrNot() {
    dates.getLast().askForTariff(tariff(2800, 3000));

    assertThat(of(shown(2761 + 857, 3832 + 1714, 2307 + 3429), REDUCED)).endsWith(3429L);
    assertThat(of(shown(2761 + 1000, 3832 + 2000, 2307 + 3000), REDUCED)).endsWith(3000L);
  }

  @Test
  void eitherOfTwoEqualRemaindersMayGetTheCent() {
    dates.getFirst().askForTariff(tariff(3350, 2000));
    dates.getFirst().confirmTariff();
    dates.getLast().askForTariff(tariff(2800, 3700));
    dates.getLast().confirmTariff();

    assertThat(of(shown(2761 + 1559, 3832 + 1558, 2307 + 2883), REDUCED)).startsWith(1559L);
    assertThat(of(shown(2761 + 1558, 3832 + 1559, 2307 + 2883), REDUCED)).startsWith(1558L);
  }
}
