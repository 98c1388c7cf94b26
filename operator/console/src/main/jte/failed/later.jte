@import dev.tidings.console.web.View
@param View view
@param String service
@param Object next
@template.ui.pager(label = "More messages of " + view.nameOf(service), first = view.query("after").isEmpty() ? null : view.here("after", null), next = next == null ? null : view.here("service", service, "after", next))
