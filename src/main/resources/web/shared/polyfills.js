/** What the oldest supported browsers lack, as far as the pages use it. `check-browsers.js` lists the same names. */

/** @type {<Owner extends object>(owner: Owner, members: Record<string, unknown> & ThisType<Owner>) => void} */
function supply(owner, members) {
  for (const [name, value] of Object.entries(members)) {
    if (!(name in owner)) Object.defineProperty(owner, name, { value, writable: true, configurable: true });
  }
}

for (const { prototype } of [Array, String, Object.getPrototypeOf(Uint8Array)]) {
  supply(prototype, {
    at(index = 0) {
      return this[index < 0 ? this.length + index : index];
    },
  });
}

supply(Array.prototype, {
  /** @param {(item: unknown, index: number) => unknown} fits */
  findLast(fits) {
    return this.filter(fits).pop();
  },
  toReversed() {
    return [...this].reverse();
  },
  /** @param {(a: unknown, b: unknown) => number} [compare] */
  toSorted(compare) {
    return [...this].sort(compare);
  },
  /** @param {[number, number, ...unknown[]]} change */
  toSpliced(...change) {
    const copy = [...this];
    copy.splice(...change);
    return copy;
  },
  with(index = 0, /** @type {unknown} */ item) {
    return this.toSpliced(index, 1, item);
  },
});

supply(Object, { hasOwn: (object = {}, key = '') => Boolean(Object.getOwnPropertyDescriptor(object, key)) });

supply(AbortSignal, {
  timeout(ms = 0) {
    const end = new AbortController();
    setTimeout(() => end.abort(), ms);
    return end.signal;
  },
});

supply(HTMLFormElement.prototype, {
  requestSubmit() {
    const button = this.appendChild(document.createElement('button'));
    button.click();
    button.remove();
  },
});

for (const { prototype } of [CanvasRenderingContext2D, Path2D]) {
  supply(prototype, {
    roundRect(x = 0, y = 0, width = 0, height = 0, /** @type {number | number[]} */ radii = 0) {
      const [first, second = first, third = first, fourth = second] = [radii].flat();
      this.moveTo(x + first, y);
      this.arcTo(x + width, y, x + width, y + height, second);
      this.arcTo(x + width, y + height, x, y + height, third);
      this.arcTo(x, y + height, x, y, fourth);
      this.arcTo(x, y, x + width, y, first);
      this.closePath();
    },
  });
}

// Before Safari 15.4 a dialog is an unknown element. theme.css has its styles.
if (document.createElement('dialog') instanceof HTMLUnknownElement) {
  document.documentElement.classList.add('no-dialogs');
  const topDialog = () => [...document.querySelectorAll('dialog')].findLast((dialog) => dialog.hasAttribute('open'));
  supply(HTMLUnknownElement.prototype, {
    // Preact finds the name of the event by it.
    onclose: null,
    showModal() {
      for (const [name, value] of Object.entries({ open: '', role: 'dialog', 'aria-modal': 'true', tabindex: '-1' })) {
        this.setAttribute(name, value);
      }
      this.focus();
    },
    close(returnValue = '') {
      Object.assign(this, { returnValue }).removeAttribute('open');
      this.dispatchEvent(new Event('close'));
    },
  });
  addEventListener('keydown', ({ key }) => key === 'Escape' && topDialog()?.close());
  addEventListener('focusin', () => topDialog()?.contains(document.activeElement) || topDialog()?.focus());
}
