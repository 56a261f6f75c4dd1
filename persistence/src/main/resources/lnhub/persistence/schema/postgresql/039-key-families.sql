-- The index that DeriveNextKey hands out next.
CREATE TABLE IF NOT EXISTS key_family (
  family INTEGER PRIMARY KEY,
  next_index INTEGER NOT NULL
);
