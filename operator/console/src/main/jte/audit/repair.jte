@import dev.tidings.console.audit.AuditPage
@import dev.tidings.console.web.*
@import dev.tidings.operations.audit.Repairs.Phase
@param View view
@param AuditPage model
!{var repair = model.repair();}
@template.layout(view = view, title = "Repair", content = @`
@if(repair == null)
  @template.ui.head(title = "Repair", parent = "Audit", parentHref = "audit")
  @template.ui.empty(title = "There is no repair", icon = "info", content = @`A repair stops when the console that runs it ends. Plan it again for the remaining messages.`)
@else
  !{var request = repair.request(); var plan = repair.plan(); var phase = repair.phase();}
  !{gg.jte.Content fields = @`@template.ui.hidden(name = "service", value = request.service())@template.ui.hidden(name = "queue", value = request.queue())`;}
  @template.ui.live(view = view, id = "repair", seconds = 1, active = phase.isActive(), content = @`
    @template.ui.head(title = "Repair " + request.queue(), lead = "In " + view.nameOf(request.service()), parent = "Audit", parentHref = "audit", badges = @`@template.ui.badge(tone = phase == Phase.DONE ? Tone.OK : phase == Phase.STOPPED ? Tone.ERROR : Tone.INFO, text = phase.word())`, actions = @`
      <a class="button" href="${view.link("flow/queue", "service", request.service(), "queue", request.queue())}">Pause or resume the queue</a>
      @if(phase.isActive() && view.mayOperate())@template.ui.form(view = view, action = "audit/repair/stop", id = "stop", content = @`<button class="button danger">Stop</button>`)@endif
    `)
    @if(phase == Phase.STOPPED)<div id="stopped">@template.ui.notice(tone = Tone.ERROR, content = @`${repair.why()}`)</div>@endif
    @if(phase == Phase.PLANNING)<p id="planning" role="status">Comparing the archives with the inbox.</p>@endif
    @if(plan != null && phase != Phase.PLANNED)
      @template.ui.card(id = "progress", content = @`
        <p><strong>Stored ${Formats.number(repair.stored())} of ${Formats.plural(plan.messages(), "message")}.</strong> The service handles them when the queue runs.</p>
        @template.ui.progress(label = "Progress", value = repair.stored(), max = plan.messages(), tone = phase == Phase.DONE ? Tone.OK : Tone.INFO)
      `)
    @endif
    @if(plan != null)
      @template.ui.card(id = "plan", title = "Plan", content = @`
        <p><strong>${plan.headline()}</strong></p>
        @if(!plan.sentences().isEmpty())<ul class="activity-effects">@for(var sentence : plan.sentences())<li>${sentence}</li>@endfor</ul>@endif
        @if(phase == Phase.PLANNED && !plan.isEmpty() && view.mayOperate())
          @template.ui.form(view = view, action = "audit/repair/start", id = "start-form", content = @`
            ${fields}@template.ui.hidden(name = "since", value = request.since())
            <div class="stack">
              @template.ui.why()
              <div class="actions"><button class="button primary">Repair the queue</button></div>
            </div>
          `)
        @endif
      `)
    @endif
    @if(!phase.isActive() && view.mayOperate())
      @template.ui.card(id = "replan", title = "Plan again", hint = "A time limits the repair, and includes events from before the queue was bound.", content = @`
        @template.ui.form(view = view, action = "audit/repair/plan", id = "plan-form", content = @`
          ${fields}
          <div class="filter">
            @template.ui.field(name = "since", label = "Since", value = request.since() == null ? "" : request.since().toString(), placeholder = "7d")
            <div class="actions"><button class="button">Plan</button></div>
          </div>
        `)
      `)
    @endif
  `)
@endif
`)
