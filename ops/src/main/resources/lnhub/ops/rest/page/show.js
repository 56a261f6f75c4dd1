import * as charts from './charts.js';
import {blocks, byId, count, fee, list, make, moment, number, peer, say} from './dom.js';

const sat = value => `${number(value)} sat`;

const PERIODS = ['Today', 'Last 30 days', 'Last 365 days', 'All time'];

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
  const signer = told.findings.find(finding => finding.what.startsWith('The signer'));
  say(byId('verdict'), [unsafe?.what, signer?.what, misread && 'A setting is wrong.', words].filter(Boolean).join(' '));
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
  say(byId('slow'), settled ? `95 % within ${number(told.live.slow_ms)} ms` : 'none in the last two minutes');
  say(byId('today'), today ? fee(+today.fee_msat) : '\u2013');
  say(byId('forwards'), today ? `sat from ${count(+today.forwards, 'forward', 'forwards')}` : '');
  say(byId('local'), number(all.local));
  say(byId('open'), `sat in ${count(all.active, 'channel', 'channels')}`);
  say(byId('remote'), number(all.remote));
  say(byId('under-way'), `sat, ${count(all.htlcs, 'HTLC', 'HTLCs')} pending`);
  say(byId('wallet'), wallet ? number(wallet.confirmed) : '\u2013');
  say(byId('unconfirmed'), wallet && +wallet.unconfirmed > 0 ? `sat, ${number(wallet.unconfirmed)} unconfirmed`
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

function profits(told) {
  list(byId('profits'), told.profits.map((totals, i) => ({name: PERIODS[i], totals})), period => period.name,
    period => make('div', '', make('dt', '', period.name), make('dd', ''), make('dd', 'soft'), make('dd', 'soft')),
    (item, {totals}) => {
      const [, profit, earned, costs] = item.children;
      say(profit, fee(+totals.profit_msat));
      profit.classList.toggle('loss', +totals.profit_msat < 0);
      say(earned, `sat, of ${fee(+totals.fee_earned_msat)} in fees`);
      say(costs, `less ${fee(+totals.rebalancing_msat)} for rebalancing and `
          + `${fee(+totals.chain_fee_msat + +totals.lost_msat)} on chain`);
    });
}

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

const named = (alias, id) => alias || (id === '0' ? 'a closed channel' : scid(id));

function latest(told) {
  lines(byId('latest'), told.forwards.map((forward, i) => ({...forward, i})), forward => forward.i, forward => ({
    what: `${named(forward.peer_alias_in, forward.chan_id_in)} \u2192 `
        + named(forward.peer_alias_out, forward.chan_id_out),
    figure: sat(forward.amount), more: `${moment(+forward.at_ms)}, fee ${fee(+forward.fee_msat)} sat`}),
  'No forwards yet.');
}

function failures(told) {
  lines(byId('refusals'), told.failures, failure => failure.why, failure => ({
    what: failure.why, figure: number(failure.times),
    more: failure.chan_id === '0' ? '' : `most often to ${named(failure.peer_alias, failure.chan_id)}`}),
  'No failures in the last 24 hours.');
}

const MODES = {off: 'Off: fees are set by hand', suggest: 'Suggests fees, and changes none', auto: 'Sets fees'};

function engine({fee_engine: state}) {
  const all = !state ? [] : [
    {what: MODES[state.mode], figure: state.mode === 'off' ? '' : `${number(state.pinned)} pinned`,
      more: +state.last_round_ms ? `last round ${moment(+state.last_round_ms)}` : ''},
    {what: state.rebalance ? 'Rebalancing, last 24 hours' : 'Rebalancing is off',
      figure: state.rebalance ? `${fee(+state.rebalance_spent_msat)} sat` : '',
      more: state.rebalance ? `of a budget of ${fee(+state.rebalance_budget_msat)} sat` : ''},
    ...state.decided.map(({peer_alias: alias, chan_id: id, last_decision: last}) => ({
      what: named(alias, id),
      figure: `${number(last.before.fee_rate_ppm)} \u2192 ${number(last.after.fee_rate_ppm)} ppm`,
      more: `${last.applied ? 'set' : 'suggested'} ${moment(+last.at_ms)}: `
          + last.rules.map(rule => rule.title).join(', ')}))];
  lines(byId('engine'), all, line => all.indexOf(line), line => line, 'Not available.');
}

function chain(told) {
  lines(byId('chain'), told.on_chain, line => line.channel_point, line => ({
    what: line.what, figure: sat(line.amount), more: peer('', line.pub_key) + (line.until_height > 0
        ? `, until block ${number(line.until_height)}, ${blocks(line.until_height - told.block_height)}` : '')}),
  'No channel is opening or closing.');
}

const STATES = {JOINING: 'joining', UP: 'up', LEAVING: 'leaving', UNREACHABLE: 'unreachable'};

function members(told) {
  lines(byId('members'), told.members, member => member.address, ({address, state, answers, hosted, load}) => ({
    what: `${address}: ${STATES[state]}${answers ? ' (serves this page)' : ''}`,
    figure: hosted ? count(hosted.channels, 'channel', 'channels') : '',
    more: [hosted && hosted.moving > 0 ? `${count(hosted.moving, 'shard', 'shards')} moving` : '',
      load ? `${count(load.connections, 'peer', 'peers')}, ${load.processors.toFixed(1)} cores busy, `
          + `last database write ${number(load.journal_lag_ms)} ms` : ''].filter(Boolean).join('; ')}),
  'Not available.');
}

export function overview(told, now) {
  verdict(told);
  figures(told, charts.live(told.live, now));
  charts.days(byId('days'), told.days);
  profits(told);
  latest(told);
  failures(told);
  engine(told);
  chain(told);
  members(told);
}
