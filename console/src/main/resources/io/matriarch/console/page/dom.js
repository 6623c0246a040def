// DOM helpers. Updates patch existing elements, which preserves focus, selection and scroll position.
import { shorten, visible } from './text.js';

export const $ = (selector, root = document) => root.querySelector(selector);

const TEXT_ATTRIBUTES = ['title', 'placeholder', 'aria-label'];
const MAX_PATH = 100;
const MAX_TOOLTIP = 1000;

/**
 * Sets attributes and listeners and adds children. Strings become text nodes, so user data is never parsed as HTML, and their invisible
 * characters are made visible.
 */
function fill(element, props, children) {
  element.handlers = {};
  for (const [name, value] of Object.entries(props)) {
    if (name === 'key') element.key = value;
    else if (name === 'style') Object.entries(value).forEach(([one, to]) => element.style.setProperty(one, to));
    else if (typeof value === 'function') element[`on${name}`] = element.handlers[name] = value;
    else if (typeof value === 'string' && TEXT_ATTRIBUTES.includes(name)) element.setAttribute(name, visible(shorten(value, MAX_TOOLTIP)));
    else if (value != null && value !== false) element.setAttribute(name, value === true ? '' : value);
  }
  for (const child of children.flat(Infinity)) {
    if (child != null && child !== false) element.append(typeof child === 'string' ? visible(child) : child);
  }
  return element;
}

/** An HTML element: h('p.class', { title }, 'text', child). The second argument may be left out. */
export function h(name, ...rest) {
  const [tag, ...classes] = name.split('.');
  const element = document.createElement(tag);
  if (classes.length) element.className = classes.join(' ');
  return fill(element, rest[0]?.constructor === Object ? rest.shift() : {}, rest);
}

/** An SVG element. `path` is a shortcut for a path with a CSS class. */
export const s = (tag, props, ...rest) =>
  fill(document.createElementNS('http://www.w3.org/2000/svg', tag), props, rest);
export const path = (kind, d, more) => s('path', { class: kind, d, ...more });
export const cross = (kind, x, y) => path(kind, `M${x - 5} ${y - 5}l10 10m0-10l-10 10`);

/** Returns the URL of a view. Each path segment is encoded, so any znode name is safe. */
export const address = (to) => `#/${to.split('/').map(encodeURIComponent).join('/')}`;
export const link = (to, ...children) => h('a', { href: address(to) }, children);
/** A user's text, shortened to `limit` characters. The tooltip has the rest. */
export const brief = (text, limit = MAX_PATH) => h('bdi', { dir: 'ltr', title: text.length > limit && text }, shorten(text, limit));
/** A link to a znode in the Tree view. */
export const znodeLink = (to, text = to) => link(`tree${to}`, brief(text));
/** A name on one line. If it does not fit, its middle becomes an ellipsis, so that a sequence number stays visible. */
export function fitted(name) {
  const all = [...name];
  const cut = all.length > 16 ? -10 : all.length;
  return h('span.fitted', { title: name }, h('span', all.slice(0, cut).join('')), h('span', all.slice(cut).join('')));
}
/** A link in a list that the arrow keys navigate. It can be marked as selected. */
export const item = (to, isChosen, ...children) =>
  h('a', { href: address(to), 'data-item': '', 'aria-current': isChosen && 'true' }, children);

const ruler = document.createElement('canvas').getContext('2d');
/** Returns the width of `text` in the page's font. `style` is a CSS weight and size, such as '600 12px'. */
export function textWidth(text, style) {
  ruler.font = `${style} ${getComputedStyle(document.body).fontFamily}`;
  return ruler.measureText(text).width;
}

const sizes = new ResizeObserver((changes) => changes.forEach(({ target }) => paint(target)));

function paint(box) {
  if (!box.isConnected) sizes.unobserve(box);
  else if (box.clientWidth) {
    const size = { width: box.clientWidth, height: parseInt(box.style.height, 10) };
    morph(box, h('div', s('svg', size, box.draw(box.clientWidth))), true);
  }
}

/** A container for an SVG drawing that is redrawn whenever its width changes. */
export function picture(height, label, draw) {
  const box = h('div.picture', { ...(label ? { role: 'img', 'aria-label': label } : { 'aria-hidden': 'true' }),
    style: { height: `${height}px` } });
  box.draw = draw;
  return box;
}

/** A table. A header is 'text|tooltip', prefixed with # for a numeric column. A row is [attributes, ...cells]. */
export function table(kind, heads, rows) {
  const isNumeric = heads.map((head) => head[0] === '#');
  const texts = heads.map((head) => head.replace('#', '').split('|'));
  return h(`table.${kind}`,
    h('thead', h('tr', texts.map(([text, title], i) => h(isNumeric[i] ? 'th.number' : 'th', { title }, text)))),
    h('tbody', rows.map(([props, ...cells]) =>
      h('tr', props, cells.map((cell, i) => h(i === 0 ? 'th' : isNumeric[i] ? 'td.number' : 'td', cell ?? '–'))))));
}

/** Patches `old` to match `wanted`. A child with a different key is replaced instead of patched. */
function morph(old, wanted, isOnlyContent = false) {
  if (!isOnlyContent) {
    for (const { name } of [...old.attributes]) if (!wanted.hasAttribute(name)) old.removeAttribute(name);
    for (const { name, value } of wanted.attributes) {
      if (name !== 'style' && old.getAttribute(name) !== value) old.setAttribute(name, value);
    }
    if (old.style.cssText !== wanted.style.cssText) old.style.cssText = wanted.style.cssText;
    for (const name of Object.keys({ ...old.handlers, ...wanted.handlers })) {
      old[`on${name}`] = wanted.handlers?.[name] ?? null;
    }
    old.handlers = wanted.handlers;
    if (wanted.draw) {
      old.draw = wanted.draw;
      paint(old);
      return;
    }
  }
  const children = [...wanted.childNodes]; // copied because moving a child removes it from the live list
  children.forEach((child, i) => {
    const there = old.childNodes[i];
    if (!there) old.append(child);
    else if (there.nodeName !== child.nodeName || there.key !== child.key) there.replaceWith(child);
    else if (child.nodeType === Node.TEXT_NODE) {
      if (there.data !== child.data) there.data = child.data;
    } else morph(there, child);
  });
  while (old.childNodes.length > children.length) old.lastChild.remove();
}

/** Renders the elements in `box` and starts observing the size of new drawings. */
export function render(box, ...elements) {
  morph(box, h('div', elements), true);
  box.querySelectorAll('.picture').forEach((one) => {
    if (!one.isObserved) sizes.observe(one);
    one.isObserved = true;
  });
}
