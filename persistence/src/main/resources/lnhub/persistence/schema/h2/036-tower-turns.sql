-- States are sent and dropped channel by channel.
CREATE INDEX IF NOT EXISTS tower_backlog_channel ON tower_backlog (owner, channel, peer_sat, id);
