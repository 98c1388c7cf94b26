@import dev.tidings.console.web.*
@import dev.tidings.operations.failed.BodyPreview
@param String id
@param String title
@param String about = ""
@param BodyPreview body
@param String download
@param String obstacle = null
!{int shown = body.isText() ? BodyPreview.LONGEST : BodyPreview.DUMPED;}
@template.ui.card(id = id, title = title, hint = about + Formats.bytes(body.size()) + (body.isText() ? "" : ", not text") + (body.size() > shown ? ". This preview ends at " + shown / 1024 + " KiB" : ""), actions = @`
  <a class="button small" href="${download}" aria-label="Download: ${title}">@template.ui.icon(name = "download") Download</a>
`, content = @`
  @if(body.size() == 0)
    <p class="muted">The body is empty.</p>
  @else
    <div class="${body.isText() ? null : "failed-dump"}">@template.ui.code(label = title, text = body.readable(), copy = body.isText() && body.isWhole())</div>
  @endif
  @if(obstacle != null)<p class="muted small">You cannot edit it here. ${obstacle}</p>@endif
`)
