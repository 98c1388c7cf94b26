@param String label
@param String text
@param boolean copy = true
<div class="code">
  <pre tabindex="0" role="group" aria-label="${label}"><code>${text}</code></pre>
  @if(copy)<button type="button" class="button small" data-copy aria-label="Copy: ${label}">Copy</button>@endif
</div>
