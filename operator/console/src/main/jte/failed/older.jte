@import dev.tidings.console.web.*
@import dev.tidings.operations.failed.Letters
@param View view
@param String service
@param Letters letters
!{boolean isFirst = view.query("before").isEmpty();}
@if(letters.list().isEmpty())<p class="muted">No message on this page matches.</p>@endif
@template.ui.pager(
  label = "More messages of " + view.nameOf(service),
  text = letters.hasStopped() ? "The search stopped after " + Formats.number(Letters.SEARCHED) + " messages, at number " + letters.next() + ". The next page continues it." : isFirst ? "" : "Before number " + view.query("before"),
  first = isFirst ? null : view.here("before", null),
  next = letters.next() == null ? null : view.here("service", service, "before", letters.next()))
