@import dev.tidings.console.web.View
@import gg.jte.Content
@param View view
@param String id
@param String tryAction
@param String tryButton
@param String endAction
@param String endButton
@param String question
@param Content content
<%-- The bar for chosen rows: try them again, or end them after a question. The dialog is first, so that Enter means its button. --%>
<form class="failed-chosen" id="${id}" method="post" action="${endAction}">
  @for(var field : view.formFields().entrySet())@template.ui.hidden(name = field.getKey(), value = field.getValue())@endfor
  <dialog id="${id}-dialog" aria-labelledby="${id}-title">
    <div class="dialog-body">
      <h2 id="${id}-title">${question}</h2>
      <p class="failed-tally">Chosen</p>
      ${content}
      @template.ui.why(required = true)
    </div>
    <div class="dialog-foot">
      <button type="button" class="button" data-closes>Go back</button>
      <button class="button primary danger">${endButton}</button>
    </div>
  </dialog>
  <span>Chosen</span>
  <button class="button small primary" formaction="${tryAction}" formnovalidate>${tryButton}</button>
  <button type="button" class="button small danger" data-opens="${id}-dialog" aria-haspopup="dialog">${endButton}</button>
</form>
