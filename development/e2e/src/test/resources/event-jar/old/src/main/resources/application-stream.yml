spring.cloud:
  function.definition: bill;archive
  stream.bindings:
    bill-in-0: { destination: orders, group: billing }
    bill-out-0: { destination: invoices }
    archive-in-0: { destination: invoices, group: billing }
