@import dev.tidings.console.web.*
@import dev.tidings.operations.services.Outage
@import gg.jte.Content
@import java.util.List
@param String title
@param List<Outage> outages
@param boolean isFiltered = false
@param Tone tone = Tone.OK
@param Content content
@if(!outages.isEmpty())
  @template.ui.empty(title = "Nothing to show", icon = "warning", content = @`A database does not answer, so its messages are unknown. The others have none to list here.`)
@elseif(isFiltered)
  @template.ui.empty(title = "Nothing matches this filter", icon = "search", content = @`A value must match exactly. ${content}`)
@else
  @template.ui.empty(title = title, icon = tone == Tone.OK ? "ok" : "inbox", tone = tone, content = content)
@endif
