package dev.usher.e2e;

import static com.microsoft.playwright.options.WaitForSelectorState.DETACHED;

import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.Cookie;
import com.microsoft.playwright.options.ReducedMotion;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/** A clerk at /counter, in a window of their own, who works by keyboard. */
final class BrowserCounter {
  static final int WIDTH = 1366;
  static final int HEIGHT = 768;

  /**
   * Watches every dialog and every change, and raises a script error:
   *
   * <ul>
   *   <li>unless title, sums and main button are in sight, however far the fields are scrolled;
   *   <li>if a pinned part covers the field that has the focus, or one that cannot be scrolled
   *       clear;
   *   <li>if the common case needs scrolling: nothing is unfolded, and no note is shown;
   *   <li>if a form's dialog begins without a ring, or on a button other than its main one or a
   *       selected choice;
   *   <li>if an id repeats.
   * </ul>
   */
  private static final String CHECK_SIGHT =
      """
      const report = (fault, part) => {
        if (innerWidth !== %d || innerHeight !== %d) return;
        reportError(new Error(`${fault} at ${location.pathname}: ${part.name || part.innerText}`));
      };
      const isInSight = (part) => {
        const { left, right, top, bottom } = part.getBoundingClientRect();
        return [top + 2, bottom - 2].every((y) => part.contains(
          document.elementsFromPoint((left + right) / 2, y).find((each) => !each.closest('.notices'))));
      };
      const checkSight = (pinned, scrollers) => {
        const before = scrollers.map(({ scrollTop }) => scrollTop);
        for (const end of [0, 1e6]) {
          for (const each of scrollers) each.scrollTop = end;
          for (const part of pinned) if (!isInSight(part)) report('Out of sight', part);
        }
        scrollers.forEach((each, i) => { each.scrollTop = before[i]; });
      };
      const checkFields = (box, scrollers) => {
        const isCommon = !box.querySelector('.unfolded, details[open], .note');
        if (isCommon && scrollers.some((each) => each.scrollHeight > each.clientHeight + 1))
          report('The common case needs scrolling', box);
        for (const field of box.querySelectorAll('input, select, textarea')) {
          if (!field.checkVisibility() || isInSight(field)) continue;
          field.scrollIntoView({ block: 'nearest' });
          if (!isInSight(field)) report('A field cannot be scrolled clear', field);
        }
      };
      addEventListener('focusin', ({ target }) => requestAnimationFrame(() => {
        if (target.matches('dialog.sheet :is(input, select, textarea):focus-visible') && !isInSight(target))
          report('The field with the focus is covered', target);
      }));
      const begun = new WeakSet();
      for (const type of ['keydown', 'pointerdown', 'input']) addEventListener(type, () => {
        const start = document.activeElement;
        const dialog = start.closest('dialog.sheet:has(form)');
        if (!dialog || start === dialog || begun.has(dialog)) return;
        begun.add(dialog);
        if (start.matches('a, button:not(.primary, [aria-pressed=true])')) report('A dialog begins on', start);
        if (document.hasFocus() && getComputedStyle(start).outlineStyle === 'none') report('No ring', start);
      }, true);
      addEventListener('submit', ({ target }) => {
        const dialog = target.closest('dialog.sheet');
        if (dialog) {
          const scrollers = [dialog, target.parentElement];
          checkSight([dialog.querySelector('h2'), target.querySelector(':scope > .form-buttons .primary'),
            ...target.querySelectorAll('.sums:not(.change *), .payout')], scrollers);
          checkFields(dialog, scrollers);
        }
        const ids = [...document.querySelectorAll('[id]')].map(({ id }) => id);
        if (new Set(ids).size < ids.length) reportError(new Error(`An id repeats at ${location.pathname}`));
      }, true);
      addEventListener('click', ({ target }) => {
        const button = target.closest(':is(.exchanging, .subscribing .choice) .primary:not(dialog *)');
        if (!button) return;
        checkSight([button, ...document.querySelectorAll('.sale-end :is(.sums, .choice-total)')],
          [document.scrollingElement]);
        const change = button.closest('.exchanging');
        if (change) checkFields(change, [...change.querySelectorAll(':scope > .card, .till-panel > .stack')]);
      }, true);
      """
          .formatted(WIDTH, HEIGHT);

  final Page page;
  final TimedKeys keys;

  /** Exceptions that the page's scripts did not catch, and what was out of sight. */
  final List<String> scriptErrors = new ArrayList<>();

  /**
   * @param token the session of an account with the role box office
   */
  BrowserCounter(Chromium browser, String site, String token) {
    var window =
        browser.newWindow(
            new Browser.NewContextOptions()
                .setViewportSize(WIDTH, HEIGHT)
                .setReducedMotion(ReducedMotion.REDUCE));
    window.onWebError(error -> scriptErrors.add(error.error()));
    window.addCookies(List.of(new Cookie("usher_session", token).setUrl(site)));
    window.addInitScript("if (location.host) localStorage['usher.logged-in'] = 1");
    window.addInitScript(CHECK_SIGHT);
    page = window.newPage();
    keys = new TimedKeys(page);
    page.navigate(site + "/counter");
  }

  /** Goes to the counter from a page of the office. */
  BrowserCounter(Page office) {
    page = office;
    keys = new TimedKeys(page);
    page.onPageError(scriptErrors::add);
    page.emulateMedia(new Page.EmulateMediaOptions().setReducedMotion(ReducedMotion.REDUCE));
    new BrowserOffice(page).link("Counter").click();
  }

  /** In euros. */
  void openShift(String till, String cash) {
    page.locator("[name=till]").fill(till);
    page.locator("[name=currency]").all().forEach(choice -> choice.selectOption("EUR"));
    page.locator("[name=cash]").fill(cash);
    press("Enter");
    awaitFocus("event");
  }

  /** Takes the first event that has these words. */
  void chooseEvent(String words) {
    tab("Sell");
    awaitFocus("event");
    keys.type(words);
    page.locator("tbody tr").first().waitFor();
    press("Enter");
    awaitFocus("count");
  }

  /** Asks for the best seats. */
  void choose(int count) {
    awaitFocus("count");
    keys.type(Integer.toString(count));
  }

  /**
   * Opens the dialog of a way to sell, and fills in its first field.
   *
   * @param key Enter or C for cash, T for the terminal, F for free
   */
  void begin(String key, String typed) {
    press(key);
    page.locator("dialog[open] input:focus").waitFor();
    keys.type(typed);
  }

  /** Reserves the choice for a new customer, and returns the text about it. */
  String reserve(String name, String telephone) {
    press("r");
    typeCustomer(name, telephone);
    // Past the address, the two buttons of the customer and the link, to the main button.
    keys.type("\t\t\t\t\t");
    return confirm();
  }

  /** In the open dialog, whose customer field has the focus. The customer is not saved yet. */
  void typeCustomer(String name, String telephone) {
    awaitFocus("customer");
    keys.type(name);
    button("New customer").click();
    page.locator("dialog[open] [name=telephone]").fill(telephone);
  }

  void addCustomer(String name, String telephone) {
    typeCustomer(name, telephone);
    press("Enter");
    page.locator("dialog[open] .chosen-customer:focus").waitFor();
  }

  /** Confirms the dialog, and returns the text about the sale. */
  String confirm() {
    press("Enter");
    return lastSale();
  }

  String lastSale() {
    page.locator("dialog.sheet").waitFor(new Locator.WaitForOptions().setState(DETACHED));
    return page.locator(".selling [role=status] .card").innerText();
  }

  /** Returns the PDF that the page has sent to the printer. */
  ByteString print() {
    return print(() -> press("p"));
  }

  ByteString print(Runnable ask) {
    page.evaluate(
        """
        window.printed = undefined;
        document.addEventListener('load', ({ target: { contentWindow: frame } }) => {
          if (frame) frame.print = () => { window.printed = frame.document.contentType; };
        }, true);
        """);
    var answer =
        page.waitForResponse(each -> each.url().endsWith("Pdf") && each.status() == 200, ask);
    page.waitForCondition(() -> "application/pdf".equals(page.evaluate("window.printed")));
    var content = JsonParser.parseString(answer.text()).getAsJsonObject().get("content");
    return ByteString.copyFrom(Base64.getDecoder().decode(content.getAsString()));
  }

  /** Opens the first booking that the search finds for a name. */
  void findByName(String name) {
    keys.type("/" + name + "\n");
    page.locator("tbody a:focus").waitFor();
    press("Enter");
    awaitBooking("");
  }

  void awaitBooking(String number) {
    page.locator("main:has(.booking) h1").getByText("Booking " + number).waitFor();
  }

  /** Takes the payment of the open booking, or pays it out, in cash. */
  void settle() {
    page.locator("[name=settle]:focus").waitFor();
    press("Enter");
    page.locator("dialog[open] .primary").click();
    page.locator("[name=settle]").waitFor(new Locator.WaitForOptions().setState(DETACHED));
  }

  void returnTickets(String reason, String label) {
    button("Return").click();
    page.locator("dialog[open] [name=reason]").fill(reason);
    button(label).click();
    page.locator(".page-header .badge").getByText("Cancelled").waitFor();
  }

  /** Begins to exchange the open booking's tickets for the best seats of an event. */
  void beginExchange(String eventName, int count) {
    page.locator("a[href$='/exchange'].button").click();
    chooseNight(eventName);
    page.locator("[name=count]").fill(Integer.toString(count));
    page.locator("[name=exchange]:enabled").waitFor();
  }

  /** In the list of nights of a change. */
  void chooseNight(String eventName) {
    page.locator("[name=newEvent][value='" + eventName + "']").click();
  }

  /** Takes a shortfall in cash, and returns the text about the exchange. */
  String confirmExchange() {
    page.locator("[name=exchange]").click();
    page.locator("dialog .primary:enabled").click();
    return page.locator(".exchanged").innerText();
  }

  /** Returns the sums of the closed shift. */
  String closeShift(String counted) {
    tab("Shift");
    page.locator("[name=counted]").fill(counted);
    press("Enter");
    page.locator("dialog[open] .primary").click();
    page.locator("[name=till]").waitFor();
    return page.locator(".sums").innerText();
  }

  /** Shows the rare fields of the open dialog. */
  static void unfold(Page page) {
    page.locator("dialog[open] .unfold").click();
  }

  void more(String item) {
    new BrowserOffice(page).more(item);
  }

  void press(String key) {
    page.keyboard().press(key);
  }

  Locator button(String name) {
    return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name));
  }

  private void tab(String name) {
    page.locator(".tabs a", new Page.LocatorOptions().setHasText(Pattern.compile(name))).click();
    // The router takes the focus at the next frame, also from a field that is already there.
    page.evaluate("new Promise(requestAnimationFrame)");
  }

  private void awaitFocus(String inputName) {
    page.locator("[name=" + inputName + "]:focus").waitFor();
  }
}
