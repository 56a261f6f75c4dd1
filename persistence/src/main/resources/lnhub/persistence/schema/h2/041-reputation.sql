-- What each peer has earned, less what it has lost, in each period of two weeks. Every process adds to it.
CREATE TABLE IF NOT EXISTS peer_reputation (
  peer VARBINARY(33) NOT NULL,
  period_number INTEGER NOT NULL,
  msat BIGINT NOT NULL,
  refused BIGINT NOT NULL,
  PRIMARY KEY (period_number, peer)
);
