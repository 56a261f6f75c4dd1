/**
 * lnd's key-value stores on bbolt, SQLite and PostgreSQL: finding, reading, locking and disabling them. What the keys
 * and values mean is not known here.
 */
package lnhub.node.lnd.store;
