-- The node's BOLT 12 offers. One without a row, as from an earlier release, is answered too.
CREATE TABLE IF NOT EXISTS own_offer (
  offer_id VARBINARY(32) PRIMARY KEY,
  number BIGINT GENERATED ALWAYS AS IDENTITY,
  created_ms BIGINT NOT NULL,
  offer_text VARCHAR NOT NULL,
  disabled BOOLEAN NOT NULL
);
-- The addresses that the API has handed out, in that order.
CREATE TABLE IF NOT EXISTS wallet_address (
  number BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  address VARCHAR(90) NOT NULL
);
