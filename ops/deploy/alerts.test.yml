# promtool test rules alerts.test.yml
rule_files:
  - alerts.yml

evaluation_interval: 1m

tests:
  - name: all is well
    interval: 1m
    input_series:
      - {series: 'up{job="hub", instance="a"}', values: '1x120'}
      - {series: 'hub_chain_height{job="hub", instance="a"}', values: '800000x120'}
      - {series: 'hub_chain_height{job="hub", instance="b"}', values: '799999x120'}
      - {series: 'hub_claims_deadline_height{job="hub", instance="a"}', values: '800100x120'}
      - {series: 'hub_wallet_satoshis{job="hub", instance="a", state="confirmed"}', values: '8640000x120'}
      - {series: 'hub_wallet_fee_reserve_satoshis{job="hub", instance="a"}', values: '8640000x120'}
      - {series: 'hub_wallet_promised_feerate_sat_per_vbyte{job="hub", instance="a"}', values: '100x120'}
      - {series: 'hub_channels{job="hub", instance="a", state="active"}', values: '10x120'}
      - {series: 'hub_channels{job="hub", instance="a", state="inactive"}', values: '9x120'}
    alert_rule_test:
      - {eval_time: 110m, alertname: HubDown, exp_alerts: []}
      - {eval_time: 110m, alertname: HubChainBehind, exp_alerts: []}
      - {eval_time: 110m, alertname: HubClaimNearDeadline, exp_alerts: []}
      - {eval_time: 110m, alertname: HubWalletLow, exp_alerts: []}
      - {eval_time: 110m, alertname: HubPromisedFeerateLow, exp_alerts: []}
      - {eval_time: 110m, alertname: HubPeersAway, exp_alerts: []}

  - name: a process has fallen behind, and the wallet is empty
    interval: 1m
    input_series:
      - {series: 'hub_chain_height{job="hub", instance="a"}', values: '800000x120'}
      - {series: 'hub_chain_height{job="hub", instance="b"}', values: '799997x120'}
      - {series: 'hub_claims_deadline_height{job="hub", instance="a"}', values: '800030x120'}
      - {series: 'hub_wallet_satoshis{job="hub", instance="a", state="confirmed"}', values: '100x120'}
      - {series: 'hub_wallet_promised_feerate_sat_per_vbyte{job="hub", instance="a"}', values: '0x120'}
      - {series: 'hub_wallet_fee_reserve_satoshis{job="hub", instance="a"}', values: '8640000x120'}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 110m
        exp_samples:
          - {labels: '{alertname="HubChainBehind", instance="b"}', value: 1}
          - {labels: '{alertname="HubClaimNearDeadline", instance="a"}', value: 1}
          - {labels: '{alertname="HubWalletLow"}', value: 1}
          - {labels: '{alertname="HubPromisedFeerateLow"}', value: 1}

  - name: a standby has become asynchronous
    interval: 1m
    input_series:
      - {series: 'hub_database_unsafe{job="hub", instance="a", reason="fsync"}', values: '0x30'}
      - {series: 'hub_database_unsafe{job="hub", instance="a", reason="standby"}', values: '0x10 1x20'}
      - {series: 'hub_database_unsafe{job="hub", instance="b", reason="standby"}', values: '0x10 1x20'}
    alert_rule_test:
      - {eval_time: 10m, alertname: HubDatabaseUnsafe, exp_alerts: []}
    promql_expr_test:
      - expr: count by (alertname, reason) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="HubDatabaseUnsafe", reason="standby"}', value: 1}

  - name: one channel stays full, and another was for a while
    interval: 1m
    input_series:
      - {series: 'hub_channel_common_part_full{job="hub", instance="a", channel="1x1x1", peer="02"}', values: '1x30'}
      - {series: 'hub_channel_common_part_full{job="hub", instance="a", channel="2x1x1", peer="03"}', values: '0x15 1x15'}
    promql_expr_test:
      - expr: count by (alertname, channel) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="HubChannelJammed", channel="1x1x1"}', value: 1}

  - name: payments find no room
    interval: 1m
    input_series:
      - {series: 'hub_failures_total{job="hub", instance="a", fault="hub", code="temporary_channel_failure"}', values: '0+2x600'}
      - {series: 'hub_channel_forwards_total{job="hub", instance="a", channel="1x1x1", peer="02", direction="out"}', values: '0+1x600'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 590m
        exp_samples:
          - {labels: '{alertname="HubNoRoom"}', value: 1}

  - name: a watchtower is away until states are dropped
    interval: 1m
    input_series:
      - {series: 'hub_watchtower_backlog_age_seconds{job="hub", instance="a"}', values: '0+60x30'}
      - {series: 'hub_watchtower_dropped_total{job="hub", instance="a"}', values: '7x20 8+1x10'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="HubWatchtowerBacklog"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples:
          - {labels: '{alertname="HubWatchtowerBacklog"}', value: 1}
          - {labels: '{alertname="HubWatchtowerDropped"}', value: 1}

  - name: a signer nears its budget, refuses, stops, and is away for one process
    interval: 1m
    input_series:
      - {series: 'hub_signer_up{job="hub", instance="a"}', values: '1x50'}
      - {series: 'hub_signer_up{job="hub", instance="b"}', values: '1x4 0 1x34 0x10'}
      - {series: 'hub_signer_limit_satoshis{job="hub", instance="a", limit="daily-budget"}', values: '1000x50'}
      - {series: 'hub_signer_used_satoshis{job="hub", instance="a", limit="daily-budget"}', values: '800x10 801x40'}
      - {series: 'hub_signer_refusals_total{job="hub", instance="a", rule="cover"}', values: '0x20 1x30'}
      - {series: 'hub_signer_stopped{job="hub", instance="a"}', values: '0x30 1x20'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples: []
      - expr: count by (alertname, limit, rule) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples:
          - {labels: '{alertname="HubSignerLimitNear", limit="daily-budget"}', value: 1}
          - {labels: '{alertname="HubSignerRefuses", rule="cover"}', value: 1}
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing", severity="critical"})
        eval_time: 45m
        exp_samples:
          - {labels: '{alertname="HubSignerStopped"}', value: 1}
          - {labels: '{alertname="HubSignerAway", instance="b"}', value: 1}
