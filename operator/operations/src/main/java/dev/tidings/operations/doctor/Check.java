package dev.tidings.operations.doctor;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeoutException;

/** One check of the doctor. It changes nothing. */
interface Check {

    /** Returns the subject of the check, for the finding if the check fails. */
    String about();

    List<Finding> look() throws IOException, SQLException, TimeoutException;
}
