package dev.usher.web;

import static dev.usher.web.WebModules.assertResults;

import dev.usher.seats.event.EventRows;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The logic of counter and gate that needs no browser. */
@Tag("slow")
class CounterModulesTest {
  @Test
  void aScannerIsToldFromAFastTypist() throws Exception {
    assertResults(
        "staff/key-run.js",
        """
        const run = (keys, gapMs, codes = []) => {
          const all = new KeyRun();
          [...keys].forEach((key, i) => all.add({ key, code: codes[i], shiftKey: false, timeStamp: i * gapMs }));
          return all;
        };
        """,
        """
        run('4711', 10).isScan -> true
        run('40170725', 45).isScan -> true
        run('A'.repeat(150), 90).isScan -> true
        run('100', 10).isScan -> false
        run('1234', 50).isScan -> false
        run('Schneider', 70).isScan -> false
        run('40170725', 10).goesOnAt(400) -> true
        run('2', 10).goesOnAt(150) -> false
        run('&q)', 5, ['Digit1', 'KeyA', 'Minus']).readings -> &q),1a-
        """);
  }

  @Test
  void theNextDateComesFirstAndDaysAreThoseOfTheHall() throws Exception {
    assertResults(
        "staff/timing.js",
        """
        const ms = (time) => Date.parse(`2030-03-${time}+09:00`);
        const show = (name, duration) => ({ name, duration, startTime: `2030-03-${name}+09:00`, timeZone: 'Asia/Tokyo' });
        const run = [show('01T14:00', '7200s'), show('01T19:30'), show('02T19:30')];
        const order = (now) => nextFirst(run, ms(now)).map(({ name }) => name);
        """,
        """
        order('01T14:10') -> 01T14:00,01T19:30,02T19:30
        order('01T15:00') -> 01T19:30,01T14:00,02T19:30
        order('01T16:01') -> 01T19:30,02T19:30,01T14:00
        timingOf(show('01T19:30'), ms('01T08:00')) -> today
        timingOf(show('02T08:00'), ms('01T20:00')) -> later
        timingOf(show('02T00:30'), ms('01T23:00')) -> today
        timingOf(show('01T19:30'), ms('01T22:31')) -> over
        timingOf(show('01T10:00', '86400s'), ms('02T09:00')) -> running
        """);
  }

  @Test
  void anEventWithoutALengthIsOverAfterTheServersDefault() throws Exception {
    assertResults(
        "staff/timing.js",
        """
        const startTime = '2030-03-01T19:00:00Z';
        const after = (minutes, event) => timingOf({ startTime, ...event }, Date.parse(startTime) + minutes * 60000);
        """,
        """
        after(60, { defaultDuration: '3600s' }) -> running
        after(61, { defaultDuration: '3600s' }) -> over
        after(61, { defaultDuration: '3600s', duration: '5400s' }) -> running
        """);
  }

  @Test
  void anUnsavedEventHasTheDefaultLengthOfTheServer() throws Exception {
    assertResults(
        "shared/event-length.js",
        "",
        "lengthMsOf({}) -> " + EventRows.DEFAULT_DURATION.toMillis() + "\n");
  }

  @Test
  void aKindGoesOnlyToSeatsInWhoseCategoryItIsSold() throws Exception {
    assertResults(
        "counter/kind-counts.js",
        """
        const kind = (kindId, ...names) => ({ kindId, prices: names.map((category) => ({ category })) });
        const kinds = [kind('child', 'B'), kind('reduced', 'A', 'B')];
        """,
        """
        assignKinds([...'AAB'], kinds, { child: 1, reduced: 1 }) -> full,reduced,child
        assignKinds([...'BAA'], kinds, { child: 2 }) -> child,full,full
        assignKinds([undefined, undefined], kinds, { child: 1 }) -> full,child
        """);
  }

  @Test
  void aTypedNumberChangesTheTicketsOfItsKindAndNoOthers() throws Exception {
    assertResults(
        "counter/kind-counts.js",
        """
        // Seats count from 0. Children do not sit in A, W is a wheelchair space, and further seats count from 10.
        const typed = (hall, kinds, counts) => {
          const seats = [...hall].map((sign) => ({
            category: sign === 'A' ? 'A' : 'B', access: sign === 'W' ? 'ACCESS_WHEELCHAIR' : undefined,
          }));
          const party = [...kinds].map((sign, seat) => ({ seat, kindId: sign === 'c' ? 'child' : 'full' }));
          let next = 10;
          return recount(party, counts, {
            seats,
            isSold: (kindId, seat) => kindId === 'full' || seats[seat].category === 'B',
            findMore: (_, count) => Array.from({ length: count }, () => next++),
          }).map(({ seat, kindId }) => seat + kindId[0]);
        };
        const standing = (kinds, count) =>
          resize(kinds.map((kindId) => ({ seat: 0, kindId })), 0, count).map(({ kindId }) => kindId);
        """,
        """
        typed('BBBB', 'ffcc', { full: 2, child: 1 }) -> 0f,1f,2c
        typed('BBBB', 'ffcc', { full: 2, child: 3 }) -> 0f,1f,2c,3c,10c
        typed('BBBB', 'ffcc', { full: 2 }) -> 0f,1f
        typed('BBBB', 'ffcc', { full: 1, child: 2 }) -> 0f,1c,2c
        typed('BBBB', 'ffcc', { full: 3, child: 1 }) -> 0f,1f,2c,3f
        typed('BBBB', 'ffcc', { full: 1, child: 3 }) -> 0f,1c,2c,3c
        typed('AABB', 'ffcc', { full: 1, child: 3 }) -> 0f,2c,3c,10c
        typed('BBW', 'fff', { full: 2 }) -> 0f,2f
        typed('BW', 'ff', { full: 1, child: 1 }) -> 0c,1f
        standing(['full', 'child', 'full'], 2) -> child,full
        standing(['child'], 3) -> child,full,full
        """);
  }

  @Test
  void addedSeatsAreNextToEachOtherWhereARowHasRoom() throws Exception {
    assertResults(
        "counter/seats-beside.js",
        """
        // P is the party, x is taken, a dot is free, and a blank is an aisle. Seats count from 0.
        const beside = (count, ...rows) => {
          const all = rows.flatMap((row, y) => [...row].flatMap((sign, x) => (sign === ' ' ? [] : { sign, x, y })));
          const where = (test) => [...all.keys()].filter((seat) => test(all[seat]));
          const plan = {
            seats: all, pitch: 1, x: all.map(({ x }) => x), y: all.map(({ y }) => y), price: all.map(() => 0),
            rows: rows.map((_, row) => ({ walk: where(({ y }) => y === row) })),
          };
          return seatsBeside({ plan, isFree: (seat) => all[seat].sign === '.' }, where(({ sign }) => sign === 'P'), count);
        };
        """,
        """
        beside(2, 'x.PPP...') -> 5,6
        beside(2, '. .PP.', 'xxx..x') -> 8,9
        beside(2, '.PP.') -> 0,3
        beside(3, 'PP.x') -> 2
        """);
  }

  @Test
  void aRangeHasOnlySeatsThatAreMeant() throws Exception {
    assertResults(
        "shared/number-ranges.js",
        "const of = (numbers) => inRanges(numbers.split(' '));",
        """
        of('11 9 10 8') -> 8–11
        of('1 2 4 5 6 8') -> 1,2,4–6,8
        of('1 3 5 7') -> 1,3,5,7
        of('1 2a 3 4') -> 1,2a,3,4
        """);
  }

  @Test
  void aListIsFilteredHoweverANameIsTyped() throws Exception {
    assertResults(
        "shared/spelling.js",
        "",
        """
        matches('Mueller, juergen', 'Jürgen Müller') -> true
        matches('müller', 'Mueller') -> true
        matches('zauberflote gross', 'Die Zauberflöte', 'Großes Haus') -> true
        matches("o'brien", 'O’Brien') -> true
        matches('anna meier', 'Anna Müller') -> false
        matches('k7m29qxa', 'K7M2-9QXA') -> true
        """);
  }

  @Test
  void aListIsFilteredByTheRuleOfTheNode() throws Exception {
    var table = Path.of("src/test/resources/dev/usher/app/search/spellings.txt");
    assertResults(
        "shared/spelling.js",
        "",
        Files.readAllLines(table).stream()
            .skip(1)
            .map(line -> line.replaceFirst("(.*) \\| (.*) \\| ", "matches(\"$2\", \"$1\") -> "))
            .collect(Collectors.joining("\n", "", "\n")));
  }
}
