package io.matriarch.sim.check;

/**
 * The transaction size limits of one run.
 * @param ourBytes the size above which a Matriarch leader rejects the request
 * @param mostBytes the size above which no leader may propose a transaction
 */
public record TxnBounds(int ourBytes, int mostBytes) {}
