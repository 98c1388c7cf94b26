@import dev.tidings.console.web.View
@import gg.jte.Content
@param View view
@param String id = "live"
@param int seconds = 5
@param boolean active = true
@param String href = null
@param Content content
@if(active)
  <div id="${id}" class="stack" data-live hx-get="${href == null ? view.here() : href}" hx-trigger="every ${seconds}s" hx-select="#${id}" hx-swap="patch" hx-ext="patch" hx-sync="this:drop" hx-disinherit="*">${content}</div>
@else
  <div id="${id}" class="stack">${content}</div>
@endif
