/** The RPCs for static channel backups. */
package lnhub.ops.service.backup;
