package org.example.library;

import org.springframework.data.repository.CrudRepository;

interface Loans extends CrudRepository<Loan, String> {}
