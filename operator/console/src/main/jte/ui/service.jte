@import dev.tidings.console.web.View
@param View view
@param String name
<%-- A service in a table. A column never squeezes a short name, and a long one breaks between its words.
--%>!{var shown = view.nameOf(name);}@if(shown.length() <= 26)<span class="service-name">${shown}</span>@else@for(var part : shown.split("(?<=[_.])"))${part}<wbr>@endfor@endif