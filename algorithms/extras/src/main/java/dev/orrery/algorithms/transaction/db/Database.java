package dev.orrery.algorithms.transaction.db;

/**
 * The parts that all servers of one database share.
 *
 * @param owners returns the servers that store a key
 * @param report records why transactions waited
 */
record Database(DbOptions options, DbRules rules, KeyOwners owners, LockReport report) {}
