@import dev.tidings.console.web.Icons
@param String name
<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d="${Icons.path(name)}"/></svg>
