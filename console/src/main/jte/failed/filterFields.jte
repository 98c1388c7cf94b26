@import dev.tidings.console.failed.Filters
@import dev.tidings.console.web.View
@param View view
@param String service
@template.ui.hidden(name = "service", value = service)
@for(var name : Filters.NAMES)
  @if(!view.query(name).isEmpty())@template.ui.hidden(name = name, value = view.query(name))@endif
@endfor
