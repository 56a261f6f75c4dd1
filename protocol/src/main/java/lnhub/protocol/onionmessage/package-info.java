/** Making and peeling onion messages (BOLT 4, "Onion Messages"). What they carry is read in {@code offer}. */
package lnhub.protocol.onionmessage;
