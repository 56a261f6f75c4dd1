/** The RPCs for payments, routes and mission control. */
package lnhub.ops.service.router;
