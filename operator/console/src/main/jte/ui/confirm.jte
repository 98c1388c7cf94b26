@import dev.tidings.console.web.View
@import gg.jte.Content
@param View view
@param String id
@param String action
@param String button
@param String title
@param String submit = null
@param String style = ""
@param boolean whyRequired = false
@param Content content
@if(view.mayOperate())
  <button type="button" class="button ${style}" data-opens="${id}" aria-haspopup="dialog">${button}</button>
  <dialog id="${id}" aria-labelledby="${id}-title">
    @template.ui.form(view = view, action = action, id = id + "-form", content = @`
      <div class="dialog-body">
        <h2 id="${id}-title">${title}</h2>
        ${content}
        @template.ui.why(required = whyRequired)
      </div>
      <div class="dialog-foot">
        <button type="button" class="button" data-closes>Go back</button>
        <button class="button primary ${style.contains("danger") ? "danger" : ""}">${submit == null ? button : submit}</button>
      </div>
    `)
  </dialog>
@endif
