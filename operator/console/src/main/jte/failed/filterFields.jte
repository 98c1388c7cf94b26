@import dev.tidings.console.failed.Filters
@import dev.tidings.console.web.View
@param View view
@param String service
@param java.util.List<String> names = Filters.NAMES
@template.ui.hidden(name = "service", value = service)
@for(var name : names)
  @if(!view.query(name).isEmpty())@template.ui.hidden(name = name, value = view.query(name))@endif
@endfor
