/** Replaces the page in a browser that cannot run it. A classic script in ES5, so that every browser reads it. */

function showOldBrowserNotice() {
  var site = document.getElementById('site') || { textContent: '{}' };
  var house = JSON.parse(site.textContent).house || {};
  var notice = document.createElement('main');
  /** @type {(tag: string, language: string, text: string) => void} */
  function add(tag, language, text) {
    var line = notice.appendChild(document.createElement(tag));
    line.lang = language;
    line.textContent = text;
    line.style.marginTop = '1em';
  }
  add('h1', 'en', 'This browser is too old for this page');
  add('p', 'en', 'Please update it, or use another: at least Safari 15, Firefox 115 or Chrome 109.');
  add('h1', 'de', 'Dieser Browser ist zu alt für diese Seite');
  add('p', 'de', 'Bitte aktualisieren oder wechseln Sie ihn: mindestens Safari 15, Firefox 115 oder Chrome 109.');
  add('p', '', [house.displayName, house.telephone, house.contactEmail].filter(Boolean).join(' · '));
  notice.className = 'narrow';
  document.body.textContent = '';
  document.body.appendChild(notice);
}

// An error's cause came with Safari 15, and is about the newest thing that the pages need.
if (!new Error('', { cause: true }).cause) showOldBrowserNotice();
