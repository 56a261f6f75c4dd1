-- Has a row while the operator has switched forwarding off with rejecthtlc.
CREATE TABLE IF NOT EXISTS reject_htlc (
  id SMALLINT PRIMARY KEY
);
