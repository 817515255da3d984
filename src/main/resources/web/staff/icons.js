import { html } from '../shared/preact.js';

/** Strokes on a grid of 16 by 16. */
const PATHS = {
  calendar: 'M2.5 3.5h11v10h-11zM2.5 6.5h11M5.5 2v3M10.5 2v3',
  hall: 'M4 2.5h8M3 7h2v2H3zM7 7h2v2H7zM11 7h2v2h-2zM3 11.5h2v2H3zM7 11.5h2v2H7zM11 11.5h2v2h-2z',
  ticket: 'M1.5 4h13v2.5a1.5 1.5 0 0 0 0 3V12h-13V9.5a1.5 1.5 0 0 0 0-3zM10 4v1.5M10 7.5v1M10 10.5V12',
  chart: 'M2.5 2v11.5H14M5.5 11V8M8.5 11V4.5M11.5 11V6.5',
  cash: 'M1.5 4h13v8h-13zM8 6.2a1.8 1.8 0 1 0 0 3.6 1.8 1.8 0 0 0 0-3.6',
  scan: 'M2 5V2h3M11 2h3v3M14 11v3h-3M5 14H2v-3M4 8h8',
  people:
    'M6 2.5a2.3 2.3 0 1 0 0 4.6 2.3 2.3 0 0 0 0-4.6M1.5 13.5c0-5.3 9-5.3 9 0M11 3a2.2 2.2 0 0 1 0 4M12.3 9.7c1.4.6 2.2 1.9 2.2 3.8',
  settings: 'M2 4.5h6M12 4.5h2M2 11.5h2M8 11.5h6M8 2.8h4v3.4H8zM4 9.8h4v3.4H4z',
  globe: 'M2 8a6 6 0 1 0 12 0a6 6 0 1 0-12 0h12M8 2c-3.5 3.5-3.5 8.5 0 12c3.5-3.5 3.5-8.5 0-12',
  key: 'M5 8a3 3 0 1 0 0 6 3 3 0 0 0 0-6M7.2 8.8 13.5 2.5M11 5l2 2',
  link: 'M6 10l4-4M7 4l1.3-1.3a3 3 0 0 1 5 5L12 9M9 12l-1.3 1.3a3 3 0 0 1-5-5L4 7',
  search: 'M7 2.5a4.5 4.5 0 1 0 0 9 4.5 4.5 0 0 0 0-9M10.3 10.3 14 14',
  download: 'M8 2v8.5M4.5 7 8 10.5 11.5 7M2.5 13.5h11',
  upload: 'M8 10.5V2M4.5 5.5 8 2l3.5 3.5M2.5 13.5h11',
  clock: 'M8 2a6 6 0 1 0 0 12A6 6 0 0 0 8 2M8 4.5V8l2.3 1.5',
  mail: 'M1.5 3.5h13v9h-13zM1.5 4.5 8 9l6.5-4.5',
  check: 'M3 8.5 6.5 12 13 4.5',
  plus: 'M8 3v10M3 8h10',
  close: 'M4 4l8 8M12 4l-8 8',
  menu: 'M2 4h12M2 8h12M2 12h12',
  outside: 'M6.5 3.5h-4v10h10v-4M9.5 2.5h4v4M13.5 2.5l-6 6',
};

/** @param {{ name: keyof typeof PATHS }} props */
export const Icon = ({ name }) =>
  html`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${PATHS[name]} /></svg>`;
