@import dev.tidings.console.web.*
@param View view
<%-- For a list that does not refresh itself. The script keeps the age current. --%>
<p class="loaded">Loaded <time data-loaded datetime="${view.now().toString()}" title="${Formats.exact(view.now())}">${Formats.exact(view.now())}</time> · <a href="${view.here()}">Refresh</a></p>
