// The table of channels. The hub sorts, searches and pages it, so it is as fast for 10,000 channels as for ten.
import {byId, fee, list, make, number, peer, say} from './dom.js';
import {link, liquidity, scid} from './show.js';

const ROWS = 25;
const TYPING_MS = 200;
const NONE = '\u2013';
const hundredths = new Intl.NumberFormat('en', {minimumFractionDigits: 2, maximumFractionDigits: 2});
const heads = [...document.querySelectorAll('#table th button')];
const wanted = {sort: 'profit', ascending: false, offset: 0};

let asked = 0;
let typing = 0;

function row() {
  const cells = heads.map(head => {
    const cell = make('td', `${head.parentElement.className} by-${head.dataset.sort}`);
    cell.dataset.label = head.textContent;
    return cell;
  });
  cells[0].append(make('a', 'peer'), make('small', 'soft'));
  cells.splice(3, 0, make('td', 'balance', make('span', 'bar')));
  return make('tr', '', ...cells);
}

export function notes(channel) {
  return [channel.phase, channel.state === 'OPEN' && !channel.active && 'offline', channel.pinned && 'fee set by hand']
    .filter(Boolean).join(', ');
}

function fill(item, channel) {
  const open = channel.state === 'OPEN';
  const known = (value, text) => value === undefined || value === null ? NONE : text(value);
  const [name, note] = item.firstChild.children;
  item.classList.toggle('away', !channel.active);
  say(name, peer(channel.peer_alias, channel.pub_key));
  say(note, notes(channel));
  name.href = link(channel);
  const cell = sort => item.querySelector(`.by-${sort}`);
  say(cell('id'), channel.chan_id === '0' ? NONE : scid(channel.chan_id));
  say(cell('local'), open ? number(channel.local) : NONE);
  say(cell('remote'), open ? number(channel.remote) : NONE);
  say(cell('our_rate'), known(channel.our_rate_ppm, number));
  say(cell('inbound_rate'), known(channel.inbound_rate_ppm, number));
  say(cell('their_rate'), known(channel.their_rate_ppm, number));
  say(cell('out'), number(channel.out));
  say(cell('in'), number(channel.in));
  say(cell('earned'), fee(+channel.fee_msat));
  say(cell('profit'), fee(+channel.profit_msat));
  cell('profit').classList.toggle('loss', +channel.profit_msat < 0);
  say(cell('return'), known(channel.yearly_return_percent, percent => `${hundredths.format(percent)} %`));
  item.querySelector('.bar').hidden = !open;
  liquidity(item.querySelector('.bar'), channel);
}

function show(table) {
  wanted.offset = table.offset;
  byId('table-section').classList.toggle('old', table.old);
  list(byId('channels'), table.channels, channel => `${channel.channel_point} ${channel.state}`, row, fill);
  heads.forEach(head => head.parentElement.setAttribute('aria-sort', head.dataset.sort !== wanted.sort ? 'none'
      : wanted.ascending ? 'ascending' : 'descending'));
  const last = table.offset + table.channels.length;
  say(byId('others'), table.count === 0 ? byId('find').value || byId('show').value ? 'No channel matches.'
      : 'No channels yet.' : `${number(table.offset + 1)} to ${number(last)} of ${number(table.count)}. `
      + 'Amounts in sat.');
  byId('previous').disabled = table.offset === 0;
  byId('next').disabled = last === table.count;
  byId('next').parentElement.hidden = table.count <= ROWS;
}

/**
 * Lets the table's controls work.
 *
 * @return what loads the table again
 */
export function start(ask) {
  async function load() {
    const turn = ++asked;
    try {
      const table = await ask(`hub/channels?${new URLSearchParams({...wanted, search: byId('find').value,
        show: byId('show').value, days: byId('period').value})}`);
      // The answer to an earlier search may come after this one's.
      if (turn === asked) {
        show(table);
      }
    } catch (failure) {
      byId('table-section').classList.add('old');
      say(byId('others'), `The channels could not be loaded: ${failure.message}`);
    }
  }
  const turnTo = offset => {
    wanted.offset = Math.max(0, offset);
    load();
  };
  heads.forEach(head => head.addEventListener('click', () => {
    const {sort} = head.dataset;
    wanted.ascending = sort === wanted.sort ? !wanted.ascending : sort === 'peer' || sort === 'id';
    wanted.sort = sort;
    turnTo(0);
  }));
  byId('filters').addEventListener('submit', event => event.preventDefault());
  byId('filters').addEventListener('input', () => {
    clearTimeout(typing);
    typing = setTimeout(() => turnTo(0), TYPING_MS);
  });
  Object.entries({previous: -ROWS, next: ROWS}).forEach(([id, rows]) => byId(id).addEventListener('click', () => {
    turnTo(wanted.offset + rows);
    byId('table-section').scrollIntoView();
  }));
  return load;
}
