@import dev.tidings.console.web.View
@import gg.jte.Content
@param View view
@param String action
@param String id = null
@param Content content
<form method="post" action="${action}" id="${id}">
  @for(var field : view.formFields().entrySet())<input type="hidden" name="${field.getKey()}" value="${field.getValue()}">@endfor
  ${content}
</form>
