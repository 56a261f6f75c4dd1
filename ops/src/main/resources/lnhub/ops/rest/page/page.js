import {byId, make, say} from './dom.js';
import {overview} from './show.js';
import * as story from './story.js';
import {start} from './table.js';

const EVERY_MS = 2_000;
const HIDDEN_MS = 20_000;
const AGAIN_MS = 1_000;
const PATIENCE_MS = 8_000;
const KEPT = 'macaroon';

let answeredAt = Date.now();
let timer = 0;

class Refused extends Error {
}

class NotFound extends Error {
}

async function ask(path) {
  const macaroon = sessionStorage.getItem(KEPT);
  const answer = await fetch(path, {cache: 'no-store', signal: AbortSignal.timeout(PATIENCE_MS),
    headers: macaroon ? {'Grpc-Metadata-macaroon': macaroon} : {}});
  const told = await answer.json();
  if (answer.status === 401 || answer.status === 403) {
    throw new Refused(macaroon ? `The hub does not take this macaroon: ${told.message}.` : '');
  }
  if (!answer.ok) {
    throw new (answer.status === 404 ? NotFound : Error)(told.message);
  }
  return told;
}

const loadTable = start(ask);

function letIn(allowed) {
  byId('door').hidden = allowed;
  byId('content').hidden = !allowed;
}

function closed(why) {
  sessionStorage.removeItem(KEPT);
  letIn(false);
  delete document.body.dataset.state;
  byId('findings').replaceChildren();
  byId('story').close();
  document.title = 'hub';
  say(byId('verdict'), 'A macaroon is needed.');
  say(byId('refused'), why);
}

/** One process may have died: the address leads to another one soon. What was shown stays, and is said to be old. */
function silent(failure) {
  const seconds = Math.round((Date.now() - answeredAt) / 1000);
  if (seconds >= 5) {
    document.body.dataset.state = 'silent';
    say(byId('verdict'), 'The hub does not answer.');
    document.title = 'No answer \u00b7 hub';
    story.markOld(`The hub has not answered for ${seconds} seconds: these figures are old.`);
    byId('findings').replaceChildren(make('li', '', make('b', '', `For ${seconds} seconds.`), ' ',
      make('span', '', `Check that it runs. This page keeps trying. (${failure.message})`)));
  }
}

async function look() {
  clearTimeout(timer);
  let pause = document.hidden ? HIDDEN_MS : EVERY_MS;
  try {
    const [told] = await Promise.all([ask('hub/overview'), loadTable(), tell()]);
    answeredAt = Date.now();
    letIn(true);
    overview(told, +told.at_ms);
  } catch (failure) {
    if (failure instanceof Refused) {
      closed(failure.message);
      return;
    }
    silent(failure);
    pause = AGAIN_MS;
  }
  clearTimeout(timer);
  timer = setTimeout(look, pause);
}

/** The panel that the address names. */
async function tell() {
  const wanted = location.hash.slice(1);
  if (!/^(channel\/[\dx:]+|point\/[0-9a-f]{64}:\d+|peer\/[0-9a-f]{66})$/.test(wanted)) {
    byId('story').close();
    return;
  }
  const answer = await ask(`hub/${wanted}`).catch(failure => failure);
  // The panel may have been closed meanwhile.
  if (answer instanceof Refused || wanted !== location.hash.slice(1)) {
    return;
  }
  if (answer instanceof Error) {
    story.fail(answer.message, wanted, answer instanceof NotFound);
  } else {
    story.show(answer, wanted);
  }
  if (!byId('story').open) {
    byId('story').showModal();
  }
}

/** Whoever has a macaroon that may do more could lose the node's money with it, and the page only looks. */
function enter(bytes) {
  if (/write|generate/.test(String.fromCharCode(...bytes))) {
    say(byId('refused'), 'This macaroon can change things. Use readonly.macaroon instead.');
    return;
  }
  sessionStorage.setItem(KEPT, Array.from(bytes, byte => byte.toString(16).padStart(2, '0')).join(''));
  byId('macaroon').value = '';
  say(byId('refused'), '');
  look();
}

/** Keeps the macaroon of a link from "hub page", and removes it from the address bar and the tab's history. */
function takeLink() {
  const [, hex, rest] = location.hash.match(/^#macaroon=([0-9a-f]+)&?(.*)/) ?? [];
  if (hex) {
    sessionStorage.setItem(KEPT, hex);
    history.replaceState(null, '', location.pathname + (rest && `#${rest}`));
  }
  return Boolean(hex);
}

byId('door').addEventListener('submit', event => {
  event.preventDefault();
  const hex = byId('macaroon').value.trim();
  if (/^([0-9a-fA-F]{2})+$/.test(hex)) {
    enter(Uint8Array.from(hex.match(/../g), byte => parseInt(byte, 16)));
  } else {
    say(byId('refused'), 'It must be in hexadecimal: xxd -ps -c 9999 readonly.macaroon');
  }
});
byId('file').addEventListener('change', async event => {
  const [file] = event.target.files;
  event.target.value = '';
  if (file && file.size < 10_000) {
    enter(new Uint8Array(await file.arrayBuffer()));
  }
});
byId('story').addEventListener('close', () => {
  if (location.hash) {
    history.replaceState(null, '', location.pathname);
  }
});
document.addEventListener('visibilitychange', () => document.hidden || look());
addEventListener('hashchange', () => takeLink() ? look() : tell());
takeLink();
look();
