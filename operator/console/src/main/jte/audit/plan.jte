@import dev.tidings.console.audit.PlanPage
@import dev.tidings.console.web.*
@param View view
@param PlanPage model
@param String action
@param String button
@if(!model.refusal().isEmpty())<div id="refusal">@template.ui.notice(tone = Tone.ERROR, content = @`${model.refusal()}`)</div>@endif
@if(!model.plan().isEmpty())
  @template.ui.card(id = "plan", title = "Plan", content = @`
    <ul class="activity-effects">@for(var sentence : model.plan())<li>${sentence}</li>@endfor</ul>
    @if(view.mayOperate())
      @template.ui.form(view = view, action = action, id = "start-form", content = @`
        @template.ui.hidden(name = "service", value = model.service())@template.ui.hidden(name = "queue", value = model.queue())
        @if(!model.to().isEmpty())@template.ui.hidden(name = "to", value = model.to())@template.ui.hidden(name = "again", value = model.again())@endif
        <div class="stack">
          @template.ui.why()
          <div class="actions"><button class="button primary">${button}</button></div>
        </div>
      `)
    @endif
  `)
@endif
