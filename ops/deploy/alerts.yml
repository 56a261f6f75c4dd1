# What an operator must act on. Each alert says in "action" what to do. Keep each expression on one line: a test reads them.
groups:
  - name: hub
    rules:
      - alert: HubDown
        expr: up{job="hub"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer."
          action: >-
            Start the process again; the end of its log says why it has ended. If it runs, look whether the address, the
            certificate and the macaroon in prometheus.yml are right. While no process of a node runs, a peer could take
            what is yours: that must not last as long as the to-self-delay of your channels, five days by default.

      - alert: HubChainSilent
        expr: time() - hub_chain_heard_timestamp_seconds > 600
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not follow the chain."
          action: >-
            Look whether its bitcoind runs, answers, has peers and has caught up, and whether the log names a call that
            its rpcwhitelist lacks, or -privatebroadcast. The hub forwards less and less meanwhile, and
            nothing any more after hub.chain.longest-outage-minutes.

      - alert: HubChainBehind
        expr: hub_chain_height < on (job) group_left () (max by (job) (hub_chain_height) - 2)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} knows fewer blocks than the other processes."
          action: Mend its bitcoind, or stop the process until then. The others take over its channels.

      - alert: HubClaimNearDeadline
        expr: hub_claims_deadline_height - hub_chain_height < 36
        labels: {severity: critical}
        annotations:
          summary: "In {{ $value }} blocks somebody else may take coins that are yours."
          action: >-
            Run "hub pendingchannels". The hub raises the fees of its claims by itself, as long as the wallet can pay
            for them: send coins to an address of "hub newaddress", and keep the hub and its bitcoind running.

      - alert: HubClaimsLackFee
        expr: hub_claims_satoshis{waits_for="fee"} > 10000
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} satoshis on chain wait for somebody to pay the fee of taking them."
          action: >-
            Send coins to an address of "hub newaddress"; one confirmation later the hub goes on.

      - alert: HubWalletLow
        expr: max by (job) (hub_wallet_fee_reserve_satoshis) - max by (job) (hub_wallet_satoshis{state="confirmed"}) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: The wallet has less than closing the channels by force may cost.
          action: Send {{ $value }} satoshis or more to an address of "hub newaddress".

      - alert: HubPromisedFeerateLow
        expr: max by (job) (hub_wallet_promised_feerate_sat_per_vbyte) < 100
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: The wallet pays for force closes only up to {{ $value | printf "%.0f" }} sat/vB.
          action: >-
            Fill the wallet up to the reserve that "hub walletbalance" shows. If you have set a smaller reserve than the
            default, lower this rule's threshold to the feerate that you accept (ops/guide/sweeper.md).

      - alert: HubJournalSlow
        expr: hub_journal_lag_seconds > 5
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} waits for its journal for {{ $value }} seconds."
          action: >-
            Look at the database: is its disk full or slow, does it answer, what else is it doing? No channel says
            anything to its peer before its journal is written.

      - alert: HubDatabaseUnsafe
        expr: max by (job, reason) (hub_database_unsafe) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The database can lose confirmed commits: {{ $labels.reason }}."
          action: >-
            A lost commit can cost a channel's whole balance. Turn fsync and full_page_writes on, and make every standby
            that may be promoted synchronous. The status page and the log name the remedy for each reason.

      - alert: HubPeersAway
        expr: sum by (job) (hub_channels{state="inactive"}) > sum by (job) (hub_channels{state="active"})
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} channels, most of all, have no connection to their peers."
          action: >-
            So many peers do not leave at once: look at this machine's network, at the Lightning port and at what leads
            to it, such as a load balancer or a firewall.

      - alert: HubPeerAway
        expr: max by (job, channel, peer) (hub_channel_active{channel!="other"}) == 0
        for: 12h
        labels: {severity: info}
        annotations:
          summary: "Channel {{ $labels.channel }} has carried nothing for half a day: its peer is away."
          action: >-
            Ask the operator of node {{ $labels.peer }}, or try "hub connect" with another address of it. If it does not
            come back, close the channel: its money can earn elsewhere.

      - alert: HubNoRoom
        expr: sum by (job) (increase(hub_failures_total{fault="hub"}[6h])) > 100 + sum by (job) (increase(hub_channel_forwards_total{direction="out"}[6h]))
        for: 1h
        labels: {severity: info}
        annotations:
          summary: More payments fail for want of room in your channels than are paid.
          action: >-
            Look on the dashboard which channels have nothing left on your side. Move money there, with a payment to
            yourself, or ask for more there and for less where you have much.

      - alert: HubWatchtowerBacklog
        expr: max by (job) (hub_watchtower_backlog_age_seconds) > 600
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: Revoked states have waited for a watchtower for more than ten minutes.
          action: The log says why a tower fails. Repair it, or add another with "hub wtclient add".

      - alert: HubWatchtowerDropped
        expr: max by (job) (increase(hub_watchtower_dropped_total[1h])) > 0
        labels: {severity: warning}
        annotations:
          summary: Revoked states were dropped from a full backlog, and no watchtower has them.
          action: Add a faster tower, or raise hub.watchtowers.max-backlog.

      - alert: HubSignerAway
        expr: hub_signer_up == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not reach the signer."
          action: >-
            Run "hub signer status" on the signer's machine, and check hub.signer.address and the certificates. Channels
            pause meanwhile, and nothing can be claimed on chain.

      - alert: HubSignerStopped
        expr: max by (job) (hub_signer_stopped) > 0
        labels: {severity: critical}
        annotations:
          summary: The signer has seen a loss beyond its budget, and signs only what brings funds home.
          action: >-
            "hub signer status" on its machine names the loss. Find the cause, which may be a break-in, before you run
            "hub signer resume".

      - alert: HubSignerRefuses
        expr: max by (job, rule) (increase(hub_signer_refusals_total[1h])) > 0
        labels: {severity: warning}
        annotations:
          summary: "The signer has refused requests by its rule {{ $labels.rule }}."
          action: >-
            The status page and the signer's log give the reason. If a request of yours has met a limit, raise that on
            the signer's machine. Any other refusal may be a bug or a break-in.

      - alert: HubSignerLimitNear
        expr: max by (job, limit) (hub_signer_used_satoshis) > 0.8 * max by (job, limit) (hub_signer_limit_satoshis)
        labels: {severity: warning}
        annotations:
          summary: "The signer has used more than 80 % of {{ $labels.limit }}-sat."
          action: >-
            If you expect this much, raise the limit on the signer's machine. Otherwise find out who spends:
            "hub listpayments" and "hub listchaintxns".

      - alert: HubChannelJammed
        expr: max by (job, channel, peer) (hub_channel_common_part_full) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Held HTLCs keep the common part of channel {{ $labels.channel }} full."
          action: >-
            Peers with a reputation still forward. "hub listchannels" shows where the HTLCs come from and go to. If new
            peers hold them, close those channels; a large swap ends by itself.

      - alert: HubMemberUnreachable
        expr: max by (job) (hub_members{state="unreachable"}) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: A process of the node is out of reach for the others, and does not end.
          action: >-
            Run "hub cluster status" to see which. Stop it, look at the network between the machines, and start it again.

      - alert: HubMemoryShort
        expr: sum by (job, instance) (jvm_memory_used_bytes{area="heap"}) > 0.9 * sum by (job, instance) (jvm_memory_max_bytes{area="heap"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is short of memory."
          action: Give the process a larger heap (-Xmx), or the node another process to share its channels with.

      - alert: HubFilesShort
        expr: process_files_open_files > 0.8 * process_files_max_files
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} may soon open no more connections."
          action: Allow the process more open files (LimitNOFILE of systemd, or ulimit -n), and start it again.
