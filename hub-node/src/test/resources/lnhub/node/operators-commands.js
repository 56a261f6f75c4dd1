'use strict';
/*
 * What operators type each day: commands of Balance of Satoshis, each in a process of its own, with the hub's
 * certificate and macaroon. operators-calls.js begins this and gives it what it has; most commands show what that did.
 */
const {execFile} = require('node:child_process');
const {mkdirSync, writeFileSync} = require('node:fs');
const {dirname, join} = require('node:path');
const program = join(dirname(require.resolve('balanceofsatoshis/package.json')), 'bos');

/** Each loads hundreds of files first. */
const LIMIT_MS = 120_000;

const settings = ({folder, socket}) => {
  const home = join(folder, 'bos');
  mkdirSync(join(home, 'hub'), {recursive: true});
  writeFileSync(join(home, 'hub/credentials.json'), JSON.stringify({
    cert_path: join(folder, 'tls.cert'),
    macaroon_path: join(folder, 'data/chain/bitcoin/regtest/admin.macaroon'),
    socket,
  }));
  // The report asks an exchange for the price, and here is no internet.
  const fiat = require.resolve('@alexbosworth/fiat', {paths: [dirname(program)]});
  writeFileSync(join(home, 'price.js'), `require(${JSON.stringify(fiat)}).getPrices = (wanted, answer) =>
    answer(null, {tickers: [{ticker: 'USD', rate: 5000000}]});`);
  return {...process.env, BOS_DATA_PATH: home, BOS_DEFAULT_SAVED_NODE: 'hub',
    NODE_OPTIONS: `--require ${join(home, 'price.js')}`};
};

module.exports = async ({library, nodes, clients: {hub, alice, bob}, check, until, mine}) => {
  const env = settings(nodes.hub);
  /** It must end with 0, and its output have all of these facts. */
  const bos = (line, ...facts) => check(`bos ${line}`, () => new Promise((resolve, reject) =>
    execFile(process.execPath, [program, ...line.split(' ')], {env, timeout: LIMIT_MS}, (error, output, errors) => {
      const missing = facts.filter(fact => !output.includes(fact));
      return !error && missing.length === 0 ? resolve()
        : reject(new Error(`exit status ${error ? error.code : 0}, without ${missing}: ${output} ${errors}`));
    })), LIMIT_MS);
  const bitcoin = tokens => (tokens / 1e8).toFixed(8);

  // Without it nothing that leaves the hub finds a way back to it.
  await library.addPeer({lnd: alice, public_key: nodes.bob.key, socket: nodes.bob.address});
  await library.openChannel({lnd: alice, partner_public_key: nodes.bob.key, local_tokens: 1_000_000});
  await mine(6);
  await until('the way back in the graph', async () => {
    const {channels} = await library.getNetworkGraph({lnd: hub});
    return channels.length === 3 && channels.every(n => n.policies.every(policy => policy.cltv_delta));
  });

  const {chain_balance: onChain} = await library.getChainBalance({lnd: hub});
  const {channel_balance: inChannels} = await library.getChannelBalance({lnd: hub});
  const {utxos} = await library.getUtxos({lnd: hub});
  const {forwards: [{fee}]} = await library.getForwards({lnd: hub});
  const {channels: [closed]} = await library.getClosedChannels({lnd: hub});
  const {transactions} = await library.getChainTransactions({lnd: hub});
  // It adds the fee of the close, which the hub has paid as the funder.
  const {Transaction} = require(require.resolve('bitcoinjs-lib', {paths: [dirname(program)]}));
  const close = Transaction.fromHex(transactions.find(({id}) => id === closed.close_transaction_id).transaction);
  const chainFees = transactions.reduce((sum, transaction) => sum + (transaction.fee || 0), 0)
    + close.outs.reduce((left, {value}) => left - Number(value), closed.capacity);
  const looking = async () => {
    await bos('balance', `${onChain + inChannels}\n`);
    await bos('forwards --no-color', 'alice', 'bob', bitcoin(fee));
    await bos('chart-fees-earned', 'Routing fees earned', `Total: ${bitcoin(fee)}`);
    await bos('utxos --count', `${utxos.length}\n`);
    await bos('closed --no-color', closed.close_transaction_id, 'is_cooperative_close: true');
  };
  const keeping = async () => {
    await bos('peers --no-color', nodes.alice.key, nodes.bob.key);
    await bos('chain-deposit 50000 --no-color', 'deposit_address: bcrt1');
    await bos('chart-chain-fees --no-color', 'Chain fees paid', `Total: ${bitcoin(chainFees)}`);
    await bos(`fees --to ${nodes.bob.key} --set-fee-rate 321`, '(321)');
  };
  await Promise.all([looking(), keeping()]);

  const {request} = await library.createInvoice({lnd: bob, tokens: 3_000});
  const paying = async () => {
    await bos(`probe ${request} --no-color`, 'probed:     3000', 'success:');
    await bos(`send ${nodes.alice.key} --amount 2000 --message hello --no-color`,
      'paid:       2000', 'preimage:');
  };
  await Promise.all([paying(), bos('rebalance --out alice --in bob --amount 100000 --no-color', 'rebalanced:',
    'rebalance_fees_spent:')]);
  await bos('report', 'Rebalance', 'Increased inbound liquidity on alice', 'Routing activity', 'Channel closed');
};
