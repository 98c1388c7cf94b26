@param String text = ""
@param String first = null
@param String next = null
@param String label = "More rows"
@if(first != null || next != null || !text.isEmpty())
  <div class="pager" role="group" aria-label="${label}">
    <span>${text}</span>
    <div class="actions">
      @if(first != null)<a class="button small" href="${first}">First page</a>@endif
      @if(next != null)<a class="button small" rel="next" href="${next}">Next page @template.ui.icon(name = "right")</a>@endif
    </div>
  </div>
@endif
