/**
 * Keeps a page true while the browser translates it. Chrome replaces each text node with `<font>` elements, and Preact
 * would go on writing to nodes that have left the page: a button would keep an old sum.
 *
 * So each replaced node is put back beside its translation, empty. When Preact changes, moves or removes a child of
 * an element, that element loses its translation and shows its own texts, which the browser can translate anew.
 */

/** What the emptied nodes say. @type {WeakMap<Node, string>} */
const originals = new WeakMap();

/** The pages have no such elements of their own. @param {Node} node */
const isFont = (node) => node.nodeName === 'FONT';

/** @type {(changes: MutationRecord[], list: 'addedNodes' | 'removedNodes') => Set<Node>} */
const parentsOfFonts = (changes, list) =>
  new Set(changes.filter((change) => [...change[list]].some(isFont)).map(({ target }) => target));

/** @param {MutationRecord} change */
function putBack({ target, removedNodes, nextSibling }) {
  for (const text of removedNodes) {
    if (!(text instanceof Text)) continue;
    // The translator may have moved the node into its own element.
    text.replaceWith(text.data);
    if (!originals.has(text)) originals.set(text, text.data);
    text.data = '';
    target.insertBefore(text, nextSibling?.parentNode === target ? nextSibling : null);
  }
}

/** @param {Node} parent */
function dropTranslation(parent) {
  for (const child of [...parent.childNodes]) {
    if (isFont(child)) child.remove();
    if (originals.has(child)) child.nodeValue = originals.get(child) ?? '';
    originals.delete(child);
  }
}

const observer = new MutationObserver((changes) => {
  const translated = parentsOfFonts(changes, 'addedNodes');
  const reverted = parentsOfFonts(changes, 'removedNodes');
  /** @type {Set<Node | null>} */
  const changed = new Set();
  // Backwards, each node finds the sibling that it had when it was removed.
  for (const change of changes.reverse()) {
    const { target, addedNodes } = change;
    if (translated.has(target)) {
      putBack(change);
      continue;
    }
    // "Show original" may bring copies of the texts.
    for (const node of reverted.has(target) ? addedNodes : []) {
      if (node instanceof Text && !originals.has(node)) node.remove();
    }
    originals.delete(target);
    changed.add(target instanceof Text ? target.parentNode : target);
  }
  for (const parent of changed) {
    if (parent && !isFont(parent) && !translated.has(parent)) dropTranslation(parent);
  }
  observer.takeRecords();
});
observer.observe(document.body, { subtree: true, childList: true, characterData: true });
