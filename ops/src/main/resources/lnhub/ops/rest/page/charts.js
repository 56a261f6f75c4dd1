import {byId, count, fee, make, number, rate} from './dom.js';

const SVG = 'http://www.w3.org/2000/svg';
const WIDTH = 600;
const HEIGHT = 120;
const SECONDS = 120;

function shape(tag, attributes) {
  const element = document.createElementNS(SVG, tag);
  Object.entries(attributes).forEach(([name, value]) => element.setAttribute(name, value));
  return element;
}

/**
 * A drawing that fills its place; made once, and changed from then on.
 *
 * @param parts the class of each path, with its name in the legend
 * @param top the value at its upper edge, with the unit; the lower edge is 0
 * @param words along its lower edge
 */
function drawing(place, parts, top, words) {
  if (!place.firstChild) {
    const svg = shape('svg', {viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: 'none', role: 'img'});
    Object.keys(parts).forEach(name => svg.append(shape('path', {class: name, d: ''})));
    place.append(make('p', 'legend', ...Object.entries(parts).map(([name, title]) => make('span', name, title))),
      make('p', 'scale', make('span', 'most'), make('span', '', '0')), svg,
      make('p', 'axis', ...words.map(() => make('span', ''))));
  }
  place.querySelector('.most').textContent = top;
  words.forEach((word, i) => {
    place.querySelectorAll('.axis span')[i].textContent = word;
  });
  return place.querySelector('svg');
}

/** Bars side by side that stand on the ground, or on others. */
function bars(values, below, most, gap) {
  const step = WIDTH / values.length;
  const y = value => (HEIGHT * (1 - value / most)).toFixed(1);
  return values.map((value, i) => value === 0 ? '' : `M${(i * step + gap / 2).toFixed(1)} ${y(below[i])}`
      + `V${y(below[i] + value)}h${(step - gap).toFixed(1)}V${y(below[i])}z`).join('');
}

/** What happened in the last seconds. Another process may not know the earlier ones: they are kept here. */
const seconds = new Map();

export function live(told, now) {
  told.seconds.forEach(second => seconds.set(+second.at, second));
  const last = Math.floor(now / 1000) - 1;
  [...seconds.keys()].filter(at => at <= last - SECONDS || at > last + 60).forEach(at => seconds.delete(at));
  const shown = Array.from({length: SECONDS}, (nothing, i) => seconds.get(last - SECONDS + 1 + i));
  const settled = shown.map(second => second ? second.settled : 0);
  const failed = shown.map(second => second ? second.failed : 0);
  const most = Math.max(1, ...settled.map((value, i) => value + failed[i]));
  const svg = drawing(byId('live'), {good: 'settled', bad: 'failed'}, `${number(most)}/s`,
    ['two minutes ago', 'one minute', 'now']);
  svg.children[0].setAttribute('d', bars(settled, settled.map(() => 0), most, 0));
  svg.children[1].setAttribute('d', bars(failed, settled, most, 0));
  const sum = values => values.reduce((all, value) => all + value, 0);
  svg.setAttribute('aria-label', `${sum(settled)} settled and ${sum(failed)} failed in two minutes`);
  return {settled: rate(sum(settled.slice(-10)) / 10), failed: rate(sum(failed.slice(-10)) / 10)};
}

/** The top of a scale of fees. */
const wholeSat = msat => 1000 * Math.max(1, Math.ceil(msat / 1000));

const date = (day, style) => new Date(`${day}T00:00Z`).toLocaleDateString('en-GB', {timeZone: 'UTC', ...style});

/** Fees by day, in a place of their own. */
export function days(place, all) {
  if (all.length === 0) {
    return;
  }
  const fees = all.map(day => +day.fee_msat);
  const most = wholeSat(Math.max(...fees));
  const svg = drawing(place, {good: 'fees earned'}, `${fee(most)} sat`,
    [date(all[0].date, {day: 'numeric', month: 'short'}), 'today, UTC']);
  svg.firstChild.setAttribute('d', bars(fees, fees.map(() => 0), most, 8));
  svg.setAttribute('aria-label', all.filter(day => +day.forwards > 0).map(day =>
    `${date(day.date, {day: 'numeric', month: 'long'})}: ${fee(+day.fee_msat)} sat by `
        + count(+day.forwards, 'forward', 'forwards')).join('; ') || 'no fees yet');
}

const DAY_MS = 86_400_000;
const moment = ms => new Date(ms).toLocaleString('en-GB', {timeZone: 'UTC', day: 'numeric', month: 'short',
  hour: '2-digit', minute: '2-digit'});

/** A value that holds from each sample to the next. The stroke needs some room at the top and at the bottom. */
function steps(samples, value, most, x) {
  const y = sample => (2 + (HEIGHT - 4) * (1 - value(sample) / most)).toFixed(1);
  return samples.map((sample, i) => i === 0 ? `M${x(+sample.at_ms).toFixed(1)} ${y(sample)}`
      : `H${x(+sample.at_ms).toFixed(1)}V${y(sample)}`).join('') + `H${WIDTH}`;
}

/** A channel's fee rate, balance and earnings over the same whole days, one above the other. */
export function feeHistory(samples, capacity) {
  const from = Math.floor(+samples[0].at_ms / DAY_MS) * DAY_MS;
  const last = +samples.at(-1).at_ms;
  const earned = Array(Math.floor((last - from) / DAY_MS) + 1).fill(0);
  samples.forEach(sample => {
    earned[Math.floor((+sample.at_ms - from) / DAY_MS)] += +sample.fee_msat;
  });
  const x = ms => WIDTH * (ms - from) / (earned.length * DAY_MS);
  const ppm = sample => +sample.fee_rate_ppm;
  const balance = sample => +sample.balance_msat / 1000;
  const dearest = Math.max(1, ...samples.map(ppm));
  const best = wholeSat(Math.max(...earned));
  const axis = [moment(from), `${moment(from + earned.length * DAY_MS)}, UTC`];
  return [
    ['Fee rate', 'line', steps(samples, ppm, dearest, x), `${number(dearest)} ppm`,
      `from ${number(ppm(samples[0]))} to ${number(ppm(samples.at(-1)))} ppm`],
    ['Local balance', 'line', steps(samples, balance, capacity, x), `${number(capacity)} sat`,
      `from ${number(balance(samples[0]))} to ${number(balance(samples.at(-1)))} sat`],
    ['Fees earned by day', 'good', bars(earned, earned.map(() => 0), best, 4), `${fee(best)} sat`,
      `${fee(earned.reduce((all, msat) => all + msat, 0))} sat in all`],
  ].map(([title, style, path, top, words], i) => {
    const place = make('div', 'chart low');
    const svg = drawing(place, {[style]: title.toLowerCase()}, top, i === 2 ? axis : []);
    svg.firstChild.setAttribute('d', path);
    svg.setAttribute('aria-label', `${title}: ${words}`);
    return make('section', 'history', make('h3', '', title), place);
  });
}
