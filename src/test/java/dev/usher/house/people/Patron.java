package dev.usher.house.people;

import dev.usher.house.model.ModelShow;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A guest or an account, with its browser. */
final class Patron {
  final ApiCaller caller;
  final String user;
  final boolean isGuest;
  final List<ModelShow> waitsFor = new ArrayList<>();

  /** The addresses that it has given after its first. */
  final Set<String> gaveAsGuest = new HashSet<>();

  String email;
  String password = SimulatedHouse.PASSWORD;
  boolean isConfirmed;
  boolean isErased;

  /** The link of a waiting list has given it its session, which a report of theft ends. */
  boolean hasSessionByLink;

  /** Somebody else has reported a theft from this guest, whose new codes end its session. */
  boolean wasLoggedOut;

  /** Such as {@code paymentMethods/pm_1}; empty for none. */
  String savedCard = "";

  /** A person does one thing at a time. */
  boolean isOccupied;

  Patron(ApiCaller caller, String user, String email, boolean isGuest) {
    this.caller = caller;
    this.user = user;
    this.email = email;
    this.isGuest = isGuest;
  }

  /** Whether the address is this guest's, or a call that is under way may have made it so. */
  boolean mayBeAt(String address) {
    return email.equals(address) || gaveAsGuest.contains(address);
  }
}
