import * as charts from './charts.js';
import {blocks, byId, count, fee, list, make, moment, number, peer, sat, say} from './dom.js';

const PERIODS = ['Today', 'Last 30 days', 'Last 365 days', 'All time'];
const PROFIT_PARTS = [['Fees earned', 'fee_earned_msat', 1], ['Rebalancing', 'rebalancing_msat', -1],
  ['Chain fees', 'chain_fee_msat', -1], ['Lost', 'lost_msat', -1]];

/** A short channel id as block, transaction and output (BOLT 7). */
export function scid(id, separator = 'x') {
  const bits = BigInt(id);
  return [bits >> 40n, (bits >> 16n) & 0xFFFFFFn, bits & 0xFFFFn].join(separator);
}

/** The first line: whether everything is well, and if not, what is to be done. */
function verdict(told) {
  const needed = told.findings.filter(finding => finding.needed).length;
  const headlines = [...new Set(told.findings.map(finding => finding.headline).filter(Boolean))];
  const words = [...headlines, needed === 1 ? 'One thing needs you.' : needed > 1 && `${needed} things need you.`]
    .filter(Boolean).join(' ');
  say(byId('verdict'), words || 'All is well.');
  document.body.dataset.state = words ? 'needed' : 'well';
  document.title = [needed > 0 && `(${needed})`, ...headlines.slice(0, 1), told.old.length > 0 && '(old)',
    told.alias || 'hub'].filter(Boolean).join(' ');
  document.querySelectorAll('[data-parts]').forEach(part =>
    part.classList.toggle('old', told.old.includes(part.dataset.parts)));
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
  const offline = amount => all.active === all.channels ? ''
      : `${sat(amount)} more in ${number(all.channels - all.active)} offline`;
  say(byId('local'), number(all.active_local));
  say(byId('open'), `sat in ${count(all.active, 'active channel', 'active channels')}`);
  say(byId('local-offline'), offline(all.local - all.active_local));
  say(byId('remote'), number(all.active_remote));
  say(byId('under-way'), `sat, ${count(all.htlcs, 'HTLC', 'HTLCs')} pending`);
  say(byId('remote-offline'), offline(all.remote - all.active_remote));
  say(byId('wallet'), wallet ? number(wallet.confirmed) : '\u2013');
  say(byId('unconfirmed'), wallet && +wallet.unconfirmed > 0 ? `sat, ${number(wallet.unconfirmed)} unconfirmed`
      : 'sat on chain');
  say(byId('promised'), !wallet ? '' : `anchor reserve ${sat(wallet.anchor_reserve)}; `
      + `pays force closes up to ${wallet.promised_sat_per_vbyte} sat/vB`);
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
  const part = () => make('dd', 'soft part', make('span', ''), make('span', 'number'));
  list(byId('profits'), told.profits.map((totals, i) => ({name: PERIODS[i], totals})), period => period.name,
    period => make('div', '', make('dt', '', period.name), make('dd', ''), ...PROFIT_PARTS.map(part)),
    (item, {totals}) => {
      const [, profit, ...parts] = item.children;
      say(profit, `${fee(+totals.profit_msat)} sat`);
      profit.classList.toggle('loss', +totals.profit_msat < 0);
      PROFIT_PARTS.forEach(([name, key, sign], i) => {
        const msat = +totals[key];
        // The books count a penalty that we have won as a negative loss.
        say(parts[i].firstChild, key === 'lost_msat' && msat < 0 ? 'Penalties won' : name);
        say(parts[i].lastChild, fee(sign * 1000 * Math.round(msat / 1000)));
        parts[i].hidden = key === 'lost_msat' && fee(msat) === '0';
      });
    });
}

/** Lines with a figure at their end; one that says so when there are none. */
export function lines(place, all, key, fill, none) {
  const shown = all.length > 0 ? all.map(one => ({key: key(one), ...fill(one)})) : [{key: '-', what: none, more: ''}];
  list(place, shown, line => line.key, () => make('li', 'line', make('a', ''), make('span', 'number'),
    make('small', 'soft')), (item, line) => {
    say(item.children[0], line.what);
    if (line.link) {
      item.children[0].href = line.link;
    }
    say(item.children[1], line.figure || '');
    say(item.children[2], line.more);
  });
}

const named = (alias, id) => alias || (id === '0' ? 'a closed channel' : scid(id));

function latest(told) {
  lines(byId('latest'), told.forwards.map((forward, i) => ({...forward, i})), forward => forward.i, forward => ({
    what: `${named(forward.peer_alias_in, forward.chan_id_in)} \u2192 `
        + named(forward.peer_alias_out, forward.chan_id_out),
    figure: sat(forward.amount), more: `${moment(+forward.at_ms)}, fee ${number(forward.fee_msat)} msat`}),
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
    {what: MODES[state.mode], figure: state.mode === 'off' ? '' : `${number(state.pinned)} set by hand`,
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

/** The panel of a channel. Until it has an id, its channel point names it. */
export const link = channel => channel.chan_id === '0' ? `#point/${channel.channel_point}`
    : `#channel/${channel.chan_id}`;

export const until = (line, height) => line.until_height > 0
    && `until block ${number(line.until_height)}, ${blocks(line.until_height - height)}`;

function chain(told) {
  byId('chain').parentElement.hidden = told.on_chain.length === 0;
  lines(byId('chain'), told.on_chain, line => [line.channel_point, line.what, line.until_height, line.txid], line => ({
    what: line.what, link: link(line), figure: sat(line.amount),
    more: [peer(line.peer_alias, line.pub_key), line.chan_id !== '0' && scid(line.chan_id),
      until(line, told.block_height)].filter(Boolean).join(', ')}), '');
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
