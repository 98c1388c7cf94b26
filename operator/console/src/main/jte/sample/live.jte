@import dev.tidings.console.web.View
@import dev.tidings.operations.sample.Sample
@import gg.jte.Content
@param View view
@param Sample sample
@param Content content
<%-- The frame keeps the attributes of the live part, so an inner element asks early while an answer is awaited. --%>
@template.ui.live(view = view, content = @`
  ${content}
  @if(!sample.isCurrent())<span id="early" hidden data-live hx-get="${view.here()}" hx-trigger="every 700ms" hx-target="#live" hx-select="#live" hx-swap="patch" hx-ext="patch" hx-sync="this:drop"></span>@endif
`)
