/**
 * Finds what the oldest supported browsers lack, in every script and style sheet that a browser gets. ESLint reads the
 * files; MDN's compatibility data says which names are too new. Run it in the project directory.
 */
import { createRequire } from 'node:module';
import css from '@eslint/css';
import { ESLint } from 'eslint';

const mdn = createRequire(import.meta.url)('@mdn/browser-compat-data');

const FLOOR = { safari: 15, safari_ios: 15, firefox: 115, chrome: 109 };
/** CSS is checked by Baseline: what all browsers had in the year of Safari 15. */
const BASELINE = 2021;
const message = 'It is too new for the oldest supported browsers: see docs/internals/web-pages.md.';

const FILES = [
  'src/main/resources/**/*.{js,css}',
  // The versions of pom.xml.
  'src/build/scripts/node_modules/preact/{dist/preact,hooks/dist/hooks}.module.js',
  'src/build/scripts/node_modules/htm/dist/htm.module.js',
  'src/build/scripts/node_modules/uplot/dist/uPlot.{esm.js,min.css}',
];

/** By shared/polyfills.js. */
const POLYFILLED = 'at findLast hasOwn requestSubmit roundRect timeout toReversed toSorted toSpliced with'.split(' ');
/** `resize` is also a method of ours, and zxing tests for `Symbol.dispose`. */
const HARMLESS = ['resize', 'dispose'];

const STORAGE = ['localStorage', 'sessionStorage'];

/** A page works without these, and is a little plainer. */
const OPTIONAL_CSS = {
  allowProperties:
    'accent-color appearance color-scheme contain outline resize scrollbar-width text-size-adjust text-wrap user-select'.split(
      ' ',
    ),
  allowPropertyValues: { 'align-content': ['start'], 'align-self': ['start', 'end'], 'overflow-wrap': ['anywhere'] },
  allowSelectors: ['backdrop', 'focus-visible'],
};

/** Each must be refused, so that an update of the tools cannot turn the check off unseen. */
const REFUSED = {
  js: [
    'AbortSignal.any([])',
    'Object.groupBy([], String)',
    'structuredClone({})',
    'window.requestIdleCallback(alert)',
    'navigator.locks.request("")',
    'list.findLastIndex(Boolean)',
    'element.showPopover()',
    'new Map().values().map(String)',
    '/(?<=a)b/',
    '/a/v',
    'class A { static {} }',
    'localStorage.clear()',
    'window.sessionStorage',
  ],
  css: [
    'a { color: light-dark(red, blue) }',
    'a { --ink: light-dark(red, blue) }',
    'a { color: color-mix(in srgb, red, blue) }',
    'a { height: calc(100dvh - 1px) }',
    'a { grid-template-columns: subgrid }',
    'a { content: "a" / "" }',
    'a:has(b) { top: 0 }',
    'a { b { top: 0 } }',
    '@layer a;',
    '@media (width > 1px) { a { top: 0 } }',
  ],
};

const isAtFloor = ({ __compat }) =>
  Object.entries(FLOOR).every(([browser, oldest]) =>
    [__compat.support[browser]]
      .flat()
      .filter(({ flags, prefix, alternative_name }) => !flags && !prefix && !alternative_name)
      .some(({ version_added }) => Number.parseFloat(String(version_added).replace('≤', '')) <= oldest),
  );

const owners = Object.entries({ ...mdn.api, ...mdn.javascript.builtins });
const members = owners.flatMap(([owner, features]) =>
  Object.entries(features)
    .filter(([key, feature]) => feature.__compat && /^[a-z\d]+(_static)?$/i.test(key))
    .map(([key, feature]) => ({ owner, name: key.replace('_static', ''), isOld: isAtFloor(feature) })),
);
const isMissing = (name) => !POLYFILLED.includes(name) && !HARMLESS.includes(name);
const newMembers = members.filter(({ name, isOld }) => !isOld && isMissing(name));
const namesIn = (list) => [...new Set(list.map(({ name }) => name))];
const newIn = (owner) => namesIn(newMembers.filter((member) => member.owner === owner));
const oneOf = (names) => `/^(${names.join('|')})$/`;

const newOwners = owners.filter(([, feature]) => !isAtFloor(feature)).map(([name]) => name);
const oldOwners = owners.filter(([, feature]) => isAtFloor(feature)).map(([name]) => name);
const oldNames = new Set(namesIn(members.filter(({ isOld }) => isOld)));
/** Without types, a method of an unknown object is new only if no old API has its name. */
const newMethods = oldOwners.flatMap(newIn).filter((name) => !oldNames.has(name));
const INSTANCES = { Navigator: 'navigator', Document: 'document', Crypto: 'crypto', Performance: 'performance' };
/** `navigator.locks?.request()` and `navigator.vibrate?.()` test for the feature. */
const UNGUARDED = ':not([optional=true] > .object, [optional=true] > .callee)';

const refuse = (selectors) => ['error', ...selectors.map((selector) => ({ selector, message }))];

const scripts = {
  files: ['**/*.js'],
  languageOptions: { ecmaVersion: 2022, globals: { window: 'readonly', self: 'readonly' } },
  rules: {
    'no-restricted-globals': [
      'error',
      {
        globals: [
          ...[...new Set([...newOwners, ...newIn('Window')])].filter(isMissing).map((name) => ({ name, message })),
          ...STORAGE.map((name) => ({ name, message: 'It throws where site data is blocked: use shared/storage.js.' })),
        ],
        checkGlobalObject: true,
      },
    ],
    'no-restricted-syntax': refuse([
      ...oldOwners
        .filter((owner) => newIn(owner).length > 0)
        .map((owner) => `[object.name=${INSTANCES[owner] ?? owner}][property.name=${oneOf(newIn(owner))}]`)
        .map((member) => `MemberExpression${member}${UNGUARDED}`),
      `CallExpression[optional=false] > MemberExpression.callee > Identifier.property[name=${oneOf(newMethods)}]`,
      `MemberExpression[object.callee.property.name=/^(keys|values|entries|matchAll)$/][object.callee.object.name!=Object][property.name=${oneOf(newIn('Iterator'))}]`,
      ':matches(Literal[raw=/\\(\\?<[=!]/], TemplateElement[value.raw=/\\(\\?<[=!]/])',
      'StaticBlock',
    ]),
  },
};

/** It runs in the browsers that are too old. */
const notice = { files: ['**/old-browser.js'], languageOptions: { ecmaVersion: 5, sourceType: 'script' } };

const styles = {
  files: ['**/*.css'],
  language: 'css/css',
  plugins: { css },
  // The parser does not read the values of custom properties, so they become ordinary ones.
  processor: { preprocess: (text) => [text.replace(/--[\w-]+:/g, 'color:')], postprocess: ([found]) => found },
  rules: {
    'css/use-baseline': ['error', { available: BASELINE, ...OPTIONAL_CSS }],
    'no-restricted-syntax': refuse([
      'Rule Rule',
      'FeatureRange',
      'Dimension[unit=/^([dls]v|cq|r?lh)/]:not(Atrule[name=supports] *)',
      'Declaration[property=content]:not(Atrule[name=supports] *) Operator[value="/"]',
    ]),
  },
};

const eslint = new ESLint({
  overrideConfigFile: true,
  overrideConfig: [{ ignores: ['!**/node_modules/'] }, scripts, notice, styles],
});
for (const [kind, samples] of Object.entries(REFUSED)) {
  for (const sample of samples) {
    const [{ errorCount }] = await eslint.lintText(sample, { filePath: `sample.${kind}` });
    if (errorCount === 0) throw new Error(`The check of browsers lets this pass: ${sample}`);
  }
}
const results = ESLint.getErrorResults(await eslint.lintFiles(FILES));
if (results.length > 0) {
  console.log(await (await eslint.loadFormatter()).format(results));
  process.exitCode = 1;
}
