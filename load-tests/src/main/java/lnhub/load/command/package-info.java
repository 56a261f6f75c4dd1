/** The command lines of this module: {@code flood}, {@code sweep}, {@code scale}, {@code drill} and {@code idle}. */
package lnhub.load.command;
