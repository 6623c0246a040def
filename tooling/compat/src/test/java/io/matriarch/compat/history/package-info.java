/** What clients of real ensembles are shown while servers die, judged afterwards (CLIENT-13, CLIENT-16; {@code sim.history}). */
package io.matriarch.compat.history;
