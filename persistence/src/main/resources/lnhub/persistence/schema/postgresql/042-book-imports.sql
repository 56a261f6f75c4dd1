-- The transactions that bring the funds of lnd's wallet, with the fees that those have paid.
CREATE TABLE IF NOT EXISTS book_import (
  txid BYTEA PRIMARY KEY,
  fee_sat BIGINT NOT NULL
);
