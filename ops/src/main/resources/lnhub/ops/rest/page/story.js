import * as charts from './charts.js';
import {blocks, byId, count, fee, make, number, peer, say, time} from './dom.js';
import {channels, lines, scid} from './show.js';

const asks = policy => policy ? `${fee(+policy.base_msat)} sat and ${number(policy.rate_ppm)} millionths`
    + (policy.disabled ? ', but is switched off' : '') : 'has not said yet';

function facts(story, height) {
  const {channel} = story;
  const rows = [['Channel id', `${scid(channel.chan_id)} \u00b7 ${channel.chan_id}`],
    ['Channel point', story.channel_point], ['Capacity', `${number(channel.capacity)} sat`],
    ['Type', story.commitment_type],
    ['We ask', asks(story.ours)], ['The peer asks', asks(story.theirs)],
    ['Sent in all', `${number(story.sent)} sat`],
    ['Received in all', `${number(story.received)} sat`],
    ['Came in by it', count(+story.brought, 'forward', 'forwards')],
    ['Opened', `block ${number(story.opened_height)}, ${number(height - story.opened_height)} blocks ago`],
    ['Connected', `${story.connected_percent} % of the time that its process runs`]];
  return make('dl', 'facts', ...rows.map(([name, value]) => make('div', '', make('dt', '', name),
    make('dd', '', value))));
}

function part(title, fill) {
  const place = make('ul', 'list');
  fill(place);
  return make('section', '', make('h3', '', title), place);
}

function under(story, height) {
  return part('Under way', place => lines(place, story.htlcs, htlc => `${htlc.incoming} ${htlc.id}`, htlc => ({
    what: htlc.incoming ? 'from the peer' : 'to the peer', figure: `${number(htlc.amount)} sat`,
    more: `until block ${number(htlc.expiry_height)}, ${blocks(htlc.expiry_height - height)}`}), 'Nothing.'));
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
  const all = make('ul', 'list compact');
  channels(all, told.channels.map(story => story.channel));
  const others = make('a', '', 'All channels with this peer');
  others.href = `#peer/${told.pub_key}`;
  others.hidden = wanted.startsWith('peer/');
  const refused = part('Failed lately', place => lines(place, told.refusals, refusal => refusal.at_ms + refusal.why,
    refusal => ({what: refusal.why, figure: refusal.amount === '0' ? '' : `${number(refusal.amount)} sat`,
      more: time(+refusal.at_ms)}), 'Nothing.'));
  byId('told').replaceChildren(make('p', 'key soft', told.pub_key), all,
    ...(single ? [facts(single, told.block_height), make('p', '', others)] : []),
    ...earnings(told), ...(single ? [under(single, told.block_height)] : []),
    refused);
}
