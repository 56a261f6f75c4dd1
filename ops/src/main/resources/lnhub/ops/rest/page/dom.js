// Whatever comes from the network is put into the page as text. Nothing here reads HTML.

const whole = new Intl.NumberFormat('en', {maximumFractionDigits: 0});
const tenths = new Intl.NumberFormat('en', {minimumFractionDigits: 1, maximumFractionDigits: 1});

export const byId = id => document.getElementById(id);

/** An element with a class, or none, and what is in it. */
export function make(tag, name, ...content) {
  const element = document.createElement(tag);
  if (name) {
    element.className = name;
  }
  element.append(...content);
  return element;
}

/** Changes a text only when it differs, so that nobody who reads or listens is disturbed. */
export function say(element, text) {
  if (element.textContent !== String(text)) {
    element.textContent = text;
  }
}

/**
 * Lets a list have one child for each item, in their order. Children that are there stay what they are, and so does
 * the one that has the keyboard.
 */
export function list(parent, items, key, create, fill) {
  const focused = document.activeElement;
  const before = new Map([...parent.children].map(child => [child.dataset.key, child]));
  let next = parent.firstElementChild;
  for (const item of items) {
    const name = String(key(item));
    let child = before.get(name);
    before.delete(name);
    if (!child) {
      child = create(item);
      child.dataset.key = name;
    }
    if (child === next) {
      next = next.nextElementSibling;
    } else {
      parent.insertBefore(child, next);
    }
    fill(child, item);
  }
  // All that are wanted stand before it.
  while (next) {
    const gone = next;
    next = next.nextElementSibling;
    gone.remove();
  }
  if (focused !== document.activeElement && parent.contains(focused)) {
    focused.focus({preventScroll: true});
  }
}

/** Makes an element look like a new one. What has not changed stays, and with it a selection. */
export function patch(old, fresh) {
  const alike = old.cloneNode().isEqualNode(fresh.cloneNode()) && old.childNodes.length === fresh.childNodes.length;
  if (alike) {
    const children = [...fresh.childNodes];
    [...old.childNodes].forEach((child, i) => patch(child, children[i]));
  } else {
    old.replaceWith(fresh);
  }
}

export const number = value => whole.format(value);

export const rate = value => value === 0 ? '0' : value < 10 ? tenths.format(value) : whole.format(value);

/** Millisatoshi as whole satoshi, rounded as "hub books" does. Adding 0 takes the sign off a zero. */
export const fee = msat => whole.format(Math.round(msat / 1000) + 0);

export const sat = value => `${number(value)} sat`;

export const count = (many, one, several) => `${number(many)} ${many === 1 ? one : several}`;

export const time = ms => new Date(ms).toLocaleTimeString('en-GB');

/** The time alone if it is of today. */
export const moment = ms => new Date(ms).toDateString() === new Date().toDateString() ? time(ms)
    : new Date(ms).toLocaleString('en-GB', {dateStyle: 'medium', timeStyle: 'short'});

/** What a peer calls itself, or the beginning of its key. */
export const peer = (alias, key) => alias || `${key.slice(0, 12)}...`;

/** How long so many blocks take, in words. */
export function blocks(many) {
  const hours = many / 6;
  return many <= 0 ? 'now' : many < 6 ? `in about ${many * 10} minutes`
      : hours < 48 ? `in about ${count(Math.round(hours), 'hour', 'hours')}`
      : `in about ${count(Math.round(hours / 24), 'day', 'days')}`;
}
