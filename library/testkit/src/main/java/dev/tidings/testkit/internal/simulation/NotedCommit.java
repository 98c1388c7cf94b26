package dev.tidings.testkit.internal.simulation;

import java.sql.SQLException;

/** A connection that reports a commit before the caller gets the answer. The process may die in between. */
public interface NotedCommit {

    /** @param note runs right after the commit, before any other step */
    void commit(Runnable note) throws SQLException;
}
