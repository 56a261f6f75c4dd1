import * as charts from './charts.js';
import {blocks, byId, count, fee, list, make, number, peer, say, time} from './dom.js';
import {lines, liquidity, scid} from './show.js';

const asks = policy => policy ? `${fee(+policy.base_msat)} sat and ${number(policy.rate_ppm)} ppm`
    + (policy.disabled ? ', disabled' : '') : 'not announced yet';

function facts(story, height) {
  const {channel} = story;
  const rows = [['Channel id', `${scid(channel.chan_id)} \u00b7 ${channel.chan_id}`],
    ['Channel point', story.channel_point], ['Capacity', `${number(channel.capacity)} sat`],
    ['Type', story.commitment_type],
    ['Our fee', asks(story.ours)], ['Their fee', asks(story.theirs)],
    ['Total sent', `${number(story.sent)} sat`],
    ['Total received', `${number(story.received)} sat`],
    ['Incoming, 14 days', count(+story.brought, 'forward', 'forwards')],
    ['Opened', `block ${number(story.opened_height)}, ${number(height - story.opened_height)} blocks ago`],
    ['Online', `${story.connected_percent} % since the process started`]];
  return make('dl', 'facts', ...rows.map(([name, value]) => make('div', '', make('dt', '', name),
    make('dd', '', value))));
}

function channels(place, all) {
  list(place, all, channel => channel.chan_id, channel => {
    const link = make('a', 'channel', make('span', '', `ours ${number(channel.local)}`),
      make('span', 'number', `theirs ${number(channel.remote)}`), make('span', 'bar'),
      make('small', 'soft', `${scid(channel.chan_id)}${channel.active ? '' : ', offline'}`),
      make('small', 'soft number', `earned ${fee(+channel.fee_msat)} sat in 14 days`));
    link.href = `#channel/${channel.chan_id}`;
    return make('li', '', link);
  }, (item, channel) => liquidity(item.querySelector('.bar'), channel));
}

function part(title, fill) {
  const place = make('ul', 'list');
  fill(place);
  return make('section', '', make('h3', '', title), place);
}

function under(story, height) {
  return part('Pending HTLCs', place => lines(place, story.htlcs, htlc => `${htlc.incoming} ${htlc.id}`, htlc => ({
    what: htlc.incoming ? 'from the peer' : 'to the peer', figure: `${number(htlc.amount)} sat`,
    more: `until block ${number(htlc.expiry_height)}, ${blocks(htlc.expiry_height - height)}`}), 'None.'));
}

/** Where the fee engine has samples, with the fee and the balance of the same days. */
function earnings(told) {
  if (told.fee_samples.length > 0) {
    return charts.feeHistory(told.fee_samples, +told.channels[0].channel.capacity);
  }
  const chart = make('div', 'chart');
  charts.days(chart, told.days);
  return [make('section', '', make('h3', '', 'Fees by day'), chart)];
}

/** Of a channel, or of a peer with all its channels. */
export function show(told, wanted) {
  const single = told.channels.length === 1 ? told.channels[0] : null;
  say(byId('story-title'), peer(told.peer_alias, told.pub_key));
  const all = make('ul', 'list');
  channels(all, told.channels.map(story => story.channel));
  const others = make('a', '', 'All channels with this peer');
  others.href = `#peer/${told.pub_key}`;
  others.hidden = wanted.startsWith('peer/');
  const refused = part('Failures while this page is open', place => lines(place, told.refusals,
    refusal => refusal.at_ms + refusal.why,
    refusal => ({what: refusal.why, figure: refusal.amount === '0' ? '' : `${number(refusal.amount)} sat`,
      more: time(+refusal.at_ms)}), 'None.'));
  const reputation = make('p', 'soft', `Reputation ${fee(+told.reputation_msat)} sat; `
      + `${count(+told.refused_forwards, 'forward', 'forwards')} refused against jamming.`);
  byId('told').replaceChildren(make('p', 'key soft', told.pub_key), reputation, all,
    ...(single ? [facts(single, told.block_height), make('p', '', others)] : []),
    ...earnings(told), ...(single ? [under(single, told.block_height)] : []),
    refused);
}
