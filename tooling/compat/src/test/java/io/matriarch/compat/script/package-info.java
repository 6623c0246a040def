/**
 * One script of client calls, as tables of steps, that is run against Apache's server and against ours; the answers must be the same.
 * The steps follow CLIENT-6 to CLIENT-13 and CLIENT-22.
 */
package io.matriarch.compat.script;
