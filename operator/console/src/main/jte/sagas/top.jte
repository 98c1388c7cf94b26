@import dev.tidings.console.sagas.SagaWords
@import dev.tidings.console.web.View
@import java.util.List
@param View view
@param String status
@template.ui.head(title = "Sagas", lead = "Which sagas are stuck or slow, and at which step.")
@template.ui.tabs(label = "Status", content = @`
  @template.ui.tab(href = view.here("status", null, "after", null, "youngerThan", null, "olderThan", null), text = "Summary", current = status.isEmpty())
  @for(var each : List.of("stuck", "failing", "active", "running", "compensating", "completed", "compensated", "cancelled", "all"))
    @if(each.equals(status) || !(each.equals("running") || each.equals("compensating")))
      @template.ui.tab(href = view.here("status", each, "after", null), text = SagaWords.capital(each), current = each.equals(status))
    @endif
  @endfor
`)
@template.ui.filter(action = "sagas", active = List.of("service", "name", "youngerThan", "olderThan").stream().anyMatch(name -> !view.query(name).isEmpty()), content = @`
  @if(!status.isEmpty())@template.ui.hidden(name = "status", value = status)@endif
  @template.ui.select(name = "service", label = "Service", value = view.query("service"), options = view.services(), naming = view::nameOf)
  @template.ui.field(name = "name", label = "Saga", value = view.query("name"))
  @if(!status.isEmpty())@template.ui.ages(view = view, younger = "Changed within", older = "Unchanged for")@endif
`)
