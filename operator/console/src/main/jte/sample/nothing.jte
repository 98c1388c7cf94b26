@import dev.tidings.console.web.Tone
@import dev.tidings.operations.sample.Sample
@import gg.jte.Content
@param Sample sample
@param String title
@param String icon = "flow"
@param Content content
@if(!sample.isCurrent())
  @template.ui.empty(title = "Reading", icon = "clock", content = @`This page fills as soon as the servers have answered.`)
@elseif(sample.outages().isEmpty() || !sample.flow().services().isEmpty())
  @template.ui.empty(title = title, icon = icon, content = content)
@endif
