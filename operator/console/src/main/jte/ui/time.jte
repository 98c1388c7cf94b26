@import dev.tidings.console.web.Formats
@import dev.tidings.console.web.View
@import java.time.Instant
@param View view
@param Instant at
@param boolean exact = false
@if(at == null)<span class="muted">unknown</span>@else<time datetime="${at.toString()}" title="${exact ? Formats.relative(at, view.now()) : Formats.exact(at)}">${exact ? Formats.exact(at) : Formats.relative(at, view.now())}</time>@endif