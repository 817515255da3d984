// The card form of the payment sandbox. Messages go to the page that embeds it and come from there only
// (docs/reference/sandbox.md, "Card form").
'use strict';

const texts = {
  en: {
    title: 'Card details',
    number: 'Card number',
    expiry: 'Expiry date',
    expiryHint: 'MM / YY',
    cvc: 'Security code',
    hint: 'Test mode: no real money.',
    testCard: 'Fill in a test card',
    incorrect_number: 'Check the card number.',
    invalid_expiry_year: 'Check the expiry date.',
    expired: 'This card has expired.',
    invalid_cvc: 'Enter 3 or 4 digits.',
    card_declined: 'Only test cards work here, for example 4242 4242 4242 4242.',
    failed: 'The card could not be sent to the payment provider. Try again.',
  },
  de: {
    title: 'Kartendaten',
    number: 'Kartennummer',
    expiry: 'Gültig bis',
    expiryHint: 'MM / JJ',
    cvc: 'Prüfnummer',
    hint: 'Testbetrieb: kein echtes Geld.',
    testCard: 'Testkarte eintragen',
    incorrect_number: 'Bitte prüfen Sie die Kartennummer.',
    invalid_expiry_year: 'Bitte prüfen Sie das Ablaufdatum.',
    expired: 'Diese Karte ist abgelaufen.',
    invalid_cvc: 'Bitte 3 oder 4 Ziffern eingeben.',
    card_declined: 'Hier gelten nur Testkarten, zum Beispiel 4242 4242 4242 4242.',
    failed: 'Die Karte ließ sich nicht an den Zahlungsdienst senden. Bitte versuchen Sie es noch einmal.',
  },
}[document.documentElement.lang];

const form = document.querySelector('form');
const { origin, key } = form.dataset;
const [number, expiry, cvc] = ['number', 'expiry', 'cvc'].map((id) => document.getElementById(id));
const fieldOfError = {
  incorrect_number: number,
  card_declined: number,
  invalid_expiry_year: expiry,
  expired: expiry,
  invalid_cvc: cvc,
};
let busy = false;

const tell = (message) => parent.postMessage(message, origin);
const digits = (input) => input.value.replace(/\D/g, '');

document.title = texts.title;
for (const input of [number, expiry, cvc]) {
  form.querySelector(`label[for=${input.id}]`).textContent = texts[input.id];
}
expiry.placeholder = texts.expiryHint;
document.getElementById('hint').textContent = texts.hint;
document.getElementById('test-card').textContent = texts.testCard;

const brands = [[/^4/, 'Visa'], [/^(5[1-5]|2[2-7])/, 'Mastercard'], [/^3[47]/, 'Amex'], [/^6/, 'Discover']];

function groupNumber(text) {
  const lengths = /^3[47]/.test(text) ? [4, 6, 5] : [4, 4, 4, 4, 3];
  let end = 0;
  return lengths.map((length) => text.slice(end, (end += length))).filter(Boolean).join(' ');
}

function groupExpiry(text) {
  const padded = /^[2-9]/.test(text) ? `0${text}` : text;
  return padded.length > 2 ? `${padded.slice(0, 2)} / ${padded.slice(2, 4)}` : padded;
}

/** Formats while typing, and keeps the cursor behind the digit that was typed. */
function format(input, group) {
  input.addEventListener('input', () => {
    const atEnd = input.selectionStart === input.value.length;
    let before = input.value.slice(0, input.selectionStart).replace(/\D/g, '').length;
    input.value = group(digits(input));
    if (!atEnd) {
      let position = 0;
      while (before > 0 && position < input.value.length) {
        before -= /\d/.test(input.value[position++]) ? 1 : 0;
      }
      input.setSelectionRange(position, position);
    }
  });
}
format(number, groupNumber);
format(expiry, groupExpiry);
format(cvc, (text) => text);

function showBrand() {
  document.getElementById('brand').textContent = brands.find(([start]) => start.test(digits(number)))?.[1] ?? '';
}
number.addEventListener('input', showBrand);

function showError(input, text) {
  document.getElementById(`${input.id}-error`).textContent = text;
  input.setAttribute('aria-invalid', String(text !== ''));
}
for (const input of [number, expiry, cvc]) {
  input.addEventListener('input', () => showError(input, ''));
  input.addEventListener('keydown', (event) => {
    if (event.key === 'Enter') {
      tell({ type: 'enter' });
    }
  });
}

/** The Luhn digit (ISO/IEC 7812-1). */
function isNumberValid(text) {
  const sum = [...text].reverse().reduce((total, digit, i) => {
    const value = i % 2 ? 2 * digit : +digit;
    return total + (value > 9 ? value - 9 : value);
  }, 0);
  return text.length >= 12 && sum % 10 === 0;
}

function findErrors() {
  const [month, year] = [+digits(expiry).slice(0, 2), 2000 + +digits(expiry).slice(2)];
  const errors = [];
  if (!isNumberValid(digits(number))) {
    errors.push('incorrect_number');
  }
  if (digits(expiry).length !== 4 || month < 1 || month > 12) {
    errors.push('invalid_expiry_year');
  } else if (new Date(year, month) <= new Date()) {
    errors.push('expired');
  }
  if (digits(cvc).length < 3) {
    errors.push('invalid_cvc');
  }
  return errors;
}

function fail(codes) {
  for (const code of codes) {
    if (fieldOfError[code]) {
      showError(fieldOfError[code], texts[code]);
    }
  }
  fieldOfError[codes[0]]?.focus();
  tell({ type: 'error', message: texts[codes[0]] ?? texts.failed });
}

const MAX_ATTEMPTS = 6;

/** Saves the card at the provider, as Stripe.js does, and gives the page its id. */
async function submit(attempt = 1) {
  const errors = findErrors();
  if (errors.length > 0) {
    fail(errors);
    return;
  }
  try {
    const response = await fetch('/v1/payment_methods', {
      method: 'POST',
      headers: { Authorization: `Bearer ${key}` },
      body: new URLSearchParams({
        type: 'card',
        'card[number]': digits(number),
        'card[exp_month]': digits(expiry).slice(0, 2),
        'card[exp_year]': `20${digits(expiry).slice(2)}`,
        'card[cvc]': digits(cvc),
      }),
    });
    const answer = await response.json();
    if (response.ok) {
      tell({ type: 'payment-method', id: answer.id });
    } else if (response.status === 429 && attempt < MAX_ATTEMPTS) {
      await new Promise((resolve) => setTimeout(resolve, attempt * 500 * (1 + Math.random())));
      await submit(attempt + 1);
    } else {
      fail([answer.error.code]);
    }
  } catch {
    fail(['failed']);
  }
}

addEventListener('message', async (event) => {
  if (event.origin === origin && event.source === parent && event.data?.type === 'submit' && !busy) {
    busy = true;
    await submit();
    busy = false;
  }
});

document.getElementById('test-card').addEventListener('click', () => {
  number.value = '4242 4242 4242 4242';
  expiry.value = `12 / ${String(new Date().getFullYear() + 3).slice(2)}`;
  cvc.value = '123';
  [number, expiry, cvc].forEach((input) => showError(input, ''));
  showBrand();
});

new ResizeObserver(() => tell({ type: 'resize', height: Math.ceil(document.body.getBoundingClientRect().height) }))
  .observe(document.body);
tell({ type: 'ready' });
