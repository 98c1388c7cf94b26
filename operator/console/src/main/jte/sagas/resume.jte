@import dev.tidings.console.sagas.*
@import dev.tidings.console.web.*
@param View view
@param ResumePage model
!{var chosen = model.chosen(); var count = Formats.plural(chosen.sagas().size(), "saga"); var back = view.link("sagas", "status", "stuck", "service", model.service());}
@template.layout(view = view, title = "Resume sagas", content = @`
  @template.ui.head(title = "Resume sagas", parent = "Stuck sagas", parentHref = back)
  @if(chosen.sagas().isEmpty())
    @template.ui.empty(title = "No saga to resume", icon = "sagas", content = @`The chosen sagas are not stuck any more, or already have a pending request.`)
  @else
    @template.ui.card(title = "Resume " + count + " of " + view.nameOf(model.service()) + "?", id = "question", content = @`
      @template.ui.form(view = view, action = "sagas/resume", id = "resume", content = @`
        @template.ui.hidden(name = "service", value = model.service())
        @template.ui.hidden(name = "ids", value = model.ids())
        @template.ui.hidden(name = "lastChange", value = chosen.lastChange())
        <div class="stack">
          <p>Each saga tries the step again at which it is stuck. Sagas with a pending request are left out.</p>
          @if(chosen.hasMore())<p><strong>More sagas are stuck than one action can resume.</strong> Repeat it for the others.</p>@endif
          @template.ui.why(required = true)
          <div class="actions"><button class="button primary">Resume ${count}</button><a class="button" href="${back}">Go back</a></div>
        </div>
      `)
    `)
    @template.ui.card(title = "What this covers", id = "causes", content = @`
      @template.ui.table(label = "The chosen sagas by step and reason", head = @`<th>Saga</th><th>Step and reason</th><th class="number">Sagas</th>`, content = @`
        @for(var cause : model.causes())
          <tr>
            <th scope="row">${cause.getKey().name()}</th>
            <td class="wrap">${cause.getKey().step()}<span class="sub">${cause.getKey().reason()}</span></td>
            <td class="number">${Formats.number(cause.getValue())}</td>
          </tr>
        @endfor
      `)
    `)
  @endif
`)
