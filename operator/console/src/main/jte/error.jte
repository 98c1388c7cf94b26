@import dev.tidings.console.web.Refusal
@import dev.tidings.console.web.View
@param View view
@param Refusal model
@if(view.mayView())
  @template.layout(view = view, title = model.title(), content = @`
    <div class="refusal">
      <p class="refusal-status">Error ${model.status()}</p>
      <h1>${model.title()}</h1>
      <p>${model.reason()}</p>
      <p class="muted">${model.remedy()}</p>
      <p class="actions">
        <button type="button" class="button" data-back>Go back</button>
        <a class="button" href="./">Open the overview</a>
      </p>
    </div>
  `)
@else
  @template.gate(view = view, title = model.title(), content = @`
    <p>${model.reason()}</p>
    <p class="muted">${model.remedy()}</p>
    @if(view.logoutPage() != null)<p><a class="button" href="${view.logoutPage()}">Log out ${view.user().name()}</a></p>@endif
  `)
@endif
