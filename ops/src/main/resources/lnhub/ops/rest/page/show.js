import * as charts from './charts.js';
import {blocks, byId, count, fee, list, make, number, peer, say} from './dom.js';

const sat = value => `${number(value)} sat`;

const FEW = 12;

/** A short channel id as block, transaction and output (BOLT 7). */
export function scid(id, separator = 'x') {
  const bits = BigInt(id);
  return [bits >> 40n, (bits >> 16n) & 0xFFFFFFn, bits & 0xFFFFn].join(separator);
}

/** The first line: whether everything is well, and if not, what is to be done. */
function verdict(told) {
  const needed = told.findings.filter(finding => finding.needed).length;
  const words = needed === 0 ? 'All is well.' : needed === 1 ? 'One thing needs you.' : `${needed} things need you.`;
  const unsafe = told.findings.find(finding => finding.what.startsWith('The database is unsafe'));
  const misread = told.findings.some(finding => finding.what.startsWith('A setting is wrong'));
  say(byId('verdict'), [unsafe?.what, misread && 'A setting is wrong.', words].filter(Boolean).join(' '));
  document.body.dataset.state = needed === 0 ? 'well' : 'needed';
  document.title = needed === 0 ? told.alias || 'hub' : `(${needed}) ${told.alias}`;
  say(byId('node'), [told.alias, told.network, `block ${number(told.block_height)}`].filter(Boolean).join(' \u00b7 '));
  list(byId('findings'), told.findings, finding => finding.what, () => make('li', '', make('b', ''), ' ',
    make('span', '')), (item, finding) => {
    item.className = finding.needed ? 'needed' : '';
    say(item.children[0], finding.what);
    say(item.children[1], finding.todo);
  });
}

function figures(told, live) {
  const {all, wallet} = told;
  const today = told.days.at(-1);
  const settled = told.live.half_ms > 0;
  say(byId('rate'), live.settled);
  say(byId('failed'), `${live.failed} failed`);
  say(byId('half'), settled ? `${number(told.live.half_ms)} ms` : '\u2013');
  say(byId('slow'), settled ? `95 % within ${number(told.live.slow_ms)} ms` : 'no forwards yet');
  say(byId('today'), today ? fee(+today.fee_msat) : '\u2013');
  say(byId('forwards'), today ? `sat by ${count(+today.forwards, 'forward', 'forwards')}` : '');
  say(byId('local'), number(all.local));
  say(byId('open'), `sat in ${count(all.active, 'channel', 'channels')}`);
  say(byId('remote'), number(all.remote));
  say(byId('under-way'), `sat, ${number(all.htlcs)} under way`);
  say(byId('wallet'), wallet ? number(wallet.confirmed) : '\u2013');
  say(byId('unconfirmed'), wallet && +wallet.unconfirmed > 0 ? `sat, ${number(wallet.unconfirmed)} more to confirm`
      : 'sat on chain');
  say(byId('promised'), wallet ? `pays force closes up to ${wallet.promised_sat_per_vbyte} sat/vB` : '');
}

/** What is ours, what is on its way, what is the peer's. */
export function liquidity(bar, channel) {
  if (!bar.firstChild) {
    bar.append(make('i', 'ours'), make('i', 'moving'));
  }
  const share = part => `${(100 * part / channel.capacity).toFixed(2)}%`;
  const moving = channel.htlcs === 0 ? 0 : channel.capacity - channel.local - channel.remote;
  bar.children[0].style.width = share(+channel.local);
  bar.children[1].style.width = share(moving);
}

function row(channel) {
  const link = make('a', 'channel', make('span', 'peer'), make('span', 'number ours'), make('span', 'bar'),
    make('span', 'number theirs'), make('span', 'number'), make('span', 'number earned'));
  link.href = `#channel/${channel.chan_id}`;
  return make('li', '', link);
}

/** Also where it stands in a story. */
export function channels(place, all) {
  list(place, all, channel => channel.chan_id, row, (item, channel) => {
    const cells = item.firstChild.children;
    item.firstChild.classList.toggle('away', !channel.active);
    say(cells[0], peer(channel.peer_alias, channel.pub_key) + (channel.active ? '' : ' (away)')
        + (+channel.splice_capacity ? ` (splicing to ${number(channel.splice_capacity)})` : ''));
    item.firstChild.title = `channel ${scid(channel.chan_id)}`;
    say(cells[1], number(channel.local));
    liquidity(cells[2], channel);
    say(cells[3], number(channel.remote));
    say(cells[4], number(channel.forwards));
    say(cells[5], fee(+channel.fee_msat));
  });
}

function allChannels(told) {
  const find = byId('find');
  find.hidden = told.channels.length <= FEW;
  const wanted = find.hidden ? '' : find.value.trim().toLowerCase();
  const found = told.channels.filter(channel =>
    `${channel.peer_alias} ${channel.pub_key} ${channel.chan_id} ${scid(channel.chan_id)} ${scid(channel.chan_id, ':')}`
        .toLowerCase().includes(wanted));
  channels(byId('channels'), found);
  const others = told.all.channels - told.channels.length;
  const rest = others > 0 ? `The ${number(told.channels.length)} that earned most in ${told.days.length} days. `
      + `${count(others, 'other', 'others')} with ${sat(told.all.capacity - sum(told.channels, 'capacity'))}.` : '';
  say(byId('others'), told.channels.length === 0 ? 'There is none.' : found.length === 0 ? 'No peer is called so.'
      : rest || `What they earned in ${told.days.length} days, in satoshi.`);
}

const sum = (all, name) => all.reduce((total, one) => total + +one[name], 0);

/** Lines with a figure at their end; one that says so when there are none. */
export function lines(place, all, key, fill, none) {
  const shown = all.length > 0 ? all.map(one => ({key: key(one), ...fill(one)})) : [{key: '-', what: none, more: ''}];
  list(place, shown, line => line.key, () => make('li', 'line', make('span', ''), make('span', 'number'),
    make('small', 'soft')), (item, line) => {
    say(item.children[0], line.what);
    say(item.children[1], line.figure || '');
    say(item.children[2], line.more);
  });
}

function refusals(told) {
  lines(byId('refusals'), told.refusals, refusal => `${refusal.why} ${refusal.chan_id}`, refusal => ({
    what: refusal.why, figure: `${number(refusal.times)}\u00d7`,
    more: refusal.chan_id === '0' ? '' : `to ${refusal.peer_alias || 'channel ' + scid(refusal.chan_id)}`}),
  'None since somebody looks.');
}

function chain(told) {
  lines(byId('chain'), told.on_chain, line => line.channel_point, line => ({
    what: line.what, figure: sat(line.amount), more: peer('', line.pub_key) + (line.until_height > 0
        ? `, until block ${number(line.until_height)}, ${blocks(line.until_height - told.block_height)}` : '')}),
  'No channel opens or closes.');
}

const STATES = {JOINING: 'joins', UP: 'runs', LEAVING: 'leaves', UNREACHABLE: 'does not answer'};

function members(told) {
  lines(byId('members'), told.members, member => member.address, ({address, state, answers, hosted, load}) => ({
    what: `${address} ${STATES[state]}${answers ? ', and tells you this' : ''}`,
    figure: hosted ? count(hosted.channels, 'channel', 'channels') : '',
    more: [hosted && hosted.moving > 0 ? `${count(hosted.moving, 'part moves', 'parts move')} to another process` : '',
      load ? `${count(load.connections, 'peer', 'peers')}, ${load.processors.toFixed(1)} processors busy, `
          + `last write to the database ${number(load.journal_lag_ms)} ms` : ''].filter(Boolean).join('; ')}),
  'The hub does not tell.');
}

export function overview(told, now) {
  verdict(told);
  figures(told, charts.live(told.live, now));
  charts.days(byId('days'), told.days);
  allChannels(told);
  refusals(told);
  chain(told);
  members(told);
}
