package dev.usher.life;

import dev.usher.raft.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Chooses each step of a {@link Life} among those that are possible. Faults may leave no majority
 * running, but the disks of a majority always remain.
 */
final class RandomSteps {
  private static final int STEPS = 20;
  private static final int MAX_MEMBERS = 5;
  private static final List<String> WRONG_ADDITIONS =
      List.of(
          "add-bad-host",
          "add-wrong-port",
          "add-mistyped-host",
          "add-founder",
          "add-listed-founder");

  private final RandomGenerator random;
  private final List<String> choices = new ArrayList<>();

  /** A cluster begins empty, or with a restore. */
  private final List<String> opening;

  private int played;
  private boolean hasBackup;

  RandomSteps(long seed) {
    random = new SplittableRandom(seed);
    hasBackup = random.nextInt(3) == 0;
    opening =
        hasBackup
            ? List.of("found 1", "backup", "restore " + founders())
            : List.of("found " + founders());
  }

  Optional<String> next(Site site) {
    if (played < opening.size()) {
      return Optional.of(opening.get(played++));
    }
    played++;
    choices.clear();
    offerFaults(site);
    if (!site.healthyVoters().isEmpty()) {
      offerCommands(site);
      offerMistakes(site);
    }
    if (hasBackup) {
      offer(2, "restore " + founders() + maybe(" beside"));
    }
    var step = pick(choices);
    hasBackup |= step.equals("backup");
    return Optional.of(step).filter(unused -> played <= STEPS);
  }

  private String founders() {
    return random.nextBoolean() ? "1" : "1 2 3";
  }

  private void offerFaults(Site site) {
    var members = site.members().stream().map(site::machine).toList();
    var running = members.stream().filter(TestMachine::runs).toList();
    boolean isDown = site.healthyVoters().isEmpty();
    offer(isDown ? 1 : 3, "stop", running, "");
    offer(2, "restart", running, "");
    offer(isDown ? 12 : 3, "start", where(members, machine -> !machine.runs()), "");
    offer(2, "restart " + numbers(running));
    if (members.stream().anyMatch(machine -> site.network.isApart(machine.label))) {
      offer(isDown ? 12 : 3, "heal");
    }
    if (members.size() > 1) {
      offer(2, "separate " + numbers(List.of(pick(members), pick(members))));
    }
    var disks = where(members, machine -> machine.hasMembersDisk);
    offer(2, "wipe", where(disks, lost -> site.isMajority(without(disks, lost))), "");
  }

  private void offerCommands(Site site) {
    var members = site.members().stream().map(site::machine).toList();
    var healthy = site.healthyMembers();
    var fresh = number(Life.freeName(site));
    offer(hasBackup ? 1 : 4, "backup");
    offer(2, "snapshot");
    offer(3, "lead", site.healthyVoters(), "");
    offer(2, "move", healthy, "");
    offer(3, "interrupt", healthy, "");
    // A new machine is on the side of the partition that is not set apart.
    if (site.network.isApart(healthy.getFirst().label)) {
      return;
    }
    var removable = where(members, old -> keepsMajority(site, old));
    offer(8, "promote", where(healthy, machine -> !site.isVoter(machine.name)), "");
    offer(3, "remove", removable, "");
    if (!removable.isEmpty()) {
      var old = number(pick(removable).name);
      offer(3, "replace " + old + " " + old + maybe(" elsewhere"));
    }
    if (members.size() < MAX_MEMBERS) {
      offer(members.size() < 3 ? 8 : 2, "add " + fresh + maybe(" unlisted"));
      offer(4, "replace", members, " " + fresh);
      var removed =
          where(
              site.machines(),
              machine ->
                  !members.contains(machine)
                      && machine.runs()
                      && machine.hasMembersDisk
                      && !site.network.isApart(machine.label));
      offer(2, "add-again", removed, "");
    }
  }

  /** True if the healthy voters are still a majority without this member. */
  private static boolean keepsMajority(Site site, TestMachine removed) {
    long voters =
        site.members().stream()
            .filter(name -> site.isVoter(name) && !name.equals(removed.name))
            .count();
    return 2L * without(site.healthyVoters(), removed).size() > voters;
  }

  private void offerMistakes(Site site) {
    var members = site.members().stream().map(site::machine).toList();
    var voters = site.healthyVoters();
    offer(1, "mistake bad-host", voters, "");
    offer(1, "mistake twin", members, "");
    offer(1, "mistake promote", where(members, machine -> !site.isVoter(machine.name)), "");
    offer(2, "mistake remove", where(voters, voter -> !keepsMajority(site, voter)), "");
    offer(3, "mistake " + pick(WRONG_ADDITIONS) + " " + number(Life.freeName(site)));
  }

  private void offer(int weight, String verb, List<TestMachine> machines, String rest) {
    if (!machines.isEmpty()) {
      offer(weight, verb + " " + number(pick(machines).name) + rest);
    }
  }

  private void offer(int weight, String step) {
    for (int i = 0; i < weight; i++) {
      choices.add(step.strip());
    }
  }

  private String maybe(String word) {
    return random.nextBoolean() ? word : "";
  }

  private <T> T pick(List<T> items) {
    return items.get(random.nextInt(items.size()));
  }

  private static List<TestMachine> where(
      List<TestMachine> machines, Predicate<TestMachine> condition) {
    return machines.stream().filter(condition).toList();
  }

  private static List<TestMachine> without(List<TestMachine> machines, TestMachine one) {
    return where(machines, machine -> !machine.equals(one));
  }

  private static String numbers(List<TestMachine> machines) {
    return machines.stream()
        .map(machine -> number(machine.name))
        .distinct()
        .collect(Collectors.joining(" "));
  }

  private static String number(NodeId name) {
    return name.value().replace("node-", "");
  }
}
