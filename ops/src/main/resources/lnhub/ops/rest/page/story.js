// The panel of a channel, or of a peer with all its channels.
import * as charts from './charts.js';
import {blocks, byId, count, fee, make, number, patch, peer, sat, say, time} from './dom.js';
import {lines, link, liquidity, scid, until} from './show.js';
import {notes} from './table.js';

let shown = '';

const asks = (base, rate) => `base fee ${number(base)} msat, rate ${number(rate)} ppm`;
const policy = known => !known ? 'not announced yet'
    : asks(known.base_msat, known.rate_ppm) + (known.disabled ? ', disabled' : '');

function facts(story) {
  const {channel} = story;
  const always = [['Channel id', channel.chan_id !== '0' && `${scid(channel.chan_id)} \u00b7 ${channel.chan_id}`],
    ['Former ids', channel.former_chan_ids.map(id => scid(id)).join(', ')], ['Channel point', story.channel_point],
    ['Capacity', sat(channel.capacity)]];
  const whileOpen = channel.state !== 'OPEN' ? [] : [['Type', story.commitment_type], ['Our fee', policy(story.ours)],
    ['Our inbound fee', asks(channel.inbound_base_msat ?? 0, channel.inbound_rate_ppm ?? 0)],
    ["Peer's fee", policy(story.theirs)], ['Total sent', sat(story.sent)], ['Total received', sat(story.received)],
    ['Routed in, 14 days', `${sat(channel.in)} by ${count(+story.brought, 'forward', 'forwards')}`],
    ['Routed out, 14 days', `${sat(channel.out)} by ${count(+channel.forwards, 'forward', 'forwards')}`],
    ['Online', `${story.connected_percent} % since the process started`]];
  return make('dl', 'facts', ...[...always, ...whileOpen].filter(([, value]) => value).map(([name, value]) =>
    make('div', '', make('dt', '', name), make('dd', '', value))));
}

function summary(channel) {
  const bar = make('span', 'bar');
  liquidity(bar, channel);
  const balances = channel.state !== 'OPEN' ? [] : [make('span', '', `local ${sat(channel.local)}`),
    make('span', 'number', `remote ${sat(channel.remote)}`), bar];
  const item = make('a', 'channel', ...balances,
    make('small', 'soft', [channel.chan_id !== '0' && scid(channel.chan_id), notes(channel)].filter(Boolean)
      .join(', ')),
    make('small', 'soft number', `earned ${fee(+channel.fee_msat)} sat in 14 days`));
  item.href = link(channel);
  return make('li', '', item);
}

function part(title, all, fill) {
  const place = make('ul', 'list');
  lines(place, all, one => all.indexOf(one), fill, 'None.');
  return make('section', '', make('h3', '', title), place);
}

const history = told => part('History', told.history, step => ({
  what: step.what, figure: step.amount === '0' ? '' : sat(step.amount),
  more: [step.height > 0 && `block ${number(step.height)}`, until(step, told.block_height),
    +step.fee_msat > 0 && `fee ${fee(+step.fee_msat)} sat`, step.txid].filter(Boolean).join(', ')}));

const htlcs = (story, height) => part('Pending HTLCs', story.htlcs, htlc => ({
  what: htlc.incoming ? 'from the peer' : 'to the peer', figure: sat(htlc.amount),
  more: `until block ${number(htlc.expiry_height)}, ${blocks(htlc.expiry_height - height)}`}));

/** Where the fee engine has samples, with the fee and the balance of the same days. */
function earnings(told) {
  if (told.fee_samples.length > 0) {
    return charts.feeHistory(told.fee_samples, +told.channels[0].channel.capacity);
  }
  const chart = make('div', 'chart');
  charts.days(chart, told.days);
  return [make('section', '', make('h3', '', 'Fees earned by day'), chart)];
}

/** The page's own warning is hidden behind the panel on a phone. */
export function markOld(why) {
  say(byId('story-old'), why);
  byId('told').classList.toggle('old', why !== '');
}

function fill(title, wanted, ...content) {
  shown = wanted;
  say(byId('story-title'), title);
  patch(byId('told').firstChild, make('div', '', ...content));
}

/** What is shown of the same channel stays, as old, unless that is gone. */
export function fail(why, wanted, gone) {
  const stays = wanted === shown && !gone;
  if (!stays) {
    fill('Not available', '', make('p', '', why));
  }
  markOld(stays ? `The hub does not answer: these figures are old. (${why})` : '');
}

export function show(told, wanted) {
  const single = told.channels.length === 1 ? told.channels[0] : null;
  const others = make('a', '', 'All channels with this peer');
  others.href = `#peer/${told.pub_key}`;
  others.hidden = wanted.startsWith('peer/');
  const reputation = make('p', 'soft', `Reputation ${fee(+told.reputation_msat)} sat; `
      + `${count(+told.refused_forwards, 'forward', 'forwards')} refused against jamming.`);
  fill(peer(told.peer_alias, told.pub_key), wanted, make('p', 'key soft', told.pub_key), reputation,
    make('ul', 'list', ...told.channels.map(story => summary(story.channel))),
    ...(single ? [history(told), facts(single), make('p', '', others)] : []), ...earnings(told),
    ...(single?.channel.state === 'OPEN' ? [htlcs(single, told.block_height)] : []),
    part('Failures while this page is open', told.refusals, refusal => ({what: refusal.why,
      figure: refusal.amount === '0' ? '' : sat(refusal.amount), more: time(+refusal.at_ms)})));
  markOld(told.old ? 'These figures are old: the hub could not renew all of them.' : '');
  // A splice changes the channel point.
  if (single && wanted.startsWith('point/') && link(single.channel).startsWith('#channel/')) {
    window.history.replaceState(null, '', link(single.channel));
    shown = location.hash.slice(1);
  }
}
