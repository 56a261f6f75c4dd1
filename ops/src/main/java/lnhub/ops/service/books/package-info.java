/** The RPCs of the books. */
package lnhub.ops.service.books;
