/**
 * option_provide_storage (BOLT 1, "Peer storage"): the blobs that this node keeps for its peers, the channel backups
 * that it gives to them, and the recovery from what they return.
 */
package lnhub.actors.storage;
