@import dev.tidings.console.sagas.*
@import dev.tidings.console.web.*
@import dev.tidings.operations.saga.SagaRequests
@import dev.tidings.saga.SagaStatus
@param View view
@param SagaPage model
!{var saga = model.saga(); var steps = model.report().steps(); var diagram = StepDiagram.of(steps, view.now());}
@template.layout(view = view, title = saga.name() + " " + saga.key(), content = @`
  @template.ui.live(view = view, seconds = saga.pending() == null ? 5 : 1, active = !saga.status().hasEnded(), content = @`
    @template.ui.head(title = saga.name() + " " + saga.key(), parent = "Sagas", parentHref = "sagas",
      badges = @`@template.ui.badge(tone = SagaWords.tone(saga.status()), text = SagaWords.word(saga.status()))`,
      actions = @`<a class="button" href="${view.link("message", "id", saga.correlationId())}">@template.ui.icon(name = "message") See the story</a>`)
    @if(saga.status() == SagaStatus.STUCK)
      @template.ui.notice(tone = Tone.ERROR, content = @`
        <p><strong>Stuck@if(!saga.current().isEmpty()) ${saga.current().getFirst().undoes() ? "while" : "at"} ${SagaWords.current(saga)}@endif.</strong> It waits for a person, or for a late reply. It last changed @template.ui.time(view = view, at = saga.changed()).</p>
        @if(saga.reason() != null)<p>Reason: ${saga.reason()}</p>@endif
      `)
    @elseif(saga.reason() != null)
      @template.ui.notice(tone = saga.status().hasEnded() ? Tone.NEUTRAL : Tone.WARNING, content = @`<strong>${saga.status().hasEnded() ? "It did not complete:" : "It cannot complete:"}</strong> ${saga.reason()}`)
    @endif
    @if(saga.failing() != null)
      @template.ui.notice(tone = Tone.ERROR, content = @`
        <p><strong>Its service has failed to advance it ${Formats.plural(saga.failing().times(), "time")} in a row,</strong> last @template.ui.time(view = view, at = saga.failing().last()). It keeps trying. Fix the cause in the service.</p>
        <p>${saga.failing().why()}</p>
      `)
    @endif
    @if(saga.pending() != null)
      @template.ui.notice(tone = Tone.INFO, content = @`
        <p id="pending"><strong>A request to ${SagaRequests.verb(saga.pending().request())} is pending.</strong> A running instance of ${view.nameOf(model.service())} applies it within seconds.</p>
        <p>Reason: ${saga.pending().why()}</p>
      `)
    @endif
    @if(model.isOverdue(view.now()))
      @template.ui.notice(tone = Tone.WARNING, content = @`<strong>It was due @template.ui.time(view = view, at = saga.due()), and no instance has advanced it.</strong> Check that ${view.nameOf(model.service())} runs, and still defines version ${saga.version()} of this saga.`)
    @endif
    @if(saga.isEmptied())
      @template.ui.empty(title = "Only its key is left", icon = "clock", content = @`The retention has deleted its state, steps and history. Its key stays, so that no event starts it again.`)
    @else
      @template.sagas.waits(view = view, model = model)
      @template.sagas.requests(view = view, model = model)
      <div class="saga-parts">
        <div class="stack">
          @template.ui.card(title = "Steps", id = "steps", hint = steps.isDefinitionKnown() ? diagram.place() : "Only those that it has reached: no service has recorded this version's definition.", content = @`
            @if(steps.stages().isEmpty())<p class="muted">It has reached no step.</p>@else@template.sagas.diagram(diagram = diagram)@endif
          `)
        </div>
        <div class="stack">
          @template.sagas.history(view = view, model = model)
          @template.ui.card(title = "State", id = "state", hint = model.isStateCut() ? "The first 64 KiB" : "", actions = @`
            @if(view.mayRead())<a class="button small" href="${model.address()}/state">@template.ui.icon(name = "download") Download</a>@endif
          `, content = @`
            @if(view.mayRead())@template.ui.code(label = "State", text = model.state(), copy = !model.isStateCut())@else@template.ui.restricted(what = "The state")@endif
          `)
          @template.ui.card(title = "Details", id = "facts", content = @`
            <dl class="facts">
              @template.ui.fact(label = "Definition", text = saga.name() + ", version " + saga.version() + ", in " + view.nameOf(model.service()))
              @template.ui.fact(label = "Id", text = saga.id().toString(), mono = true)
              @template.ui.fact(label = "Correlation id", text = saga.correlationId(), mono = true)
              @template.ui.fact(label = "Started", content = @`@template.ui.time(view = view, at = saga.begun(), exact = true)`)
              @template.ui.fact(label = saga.status().hasEnded() ? "Took" : "Active for", text = SagaWords.length(saga.took(view.now())))
              @if(saga.due() != null && !saga.status().hasEnded())@template.ui.fact(label = "Due", content = @`@template.ui.time(view = view, at = saga.due())`)@endif
              @template.ui.fact(label = "Audit trail", content = @`<a href="${view.link("activity", "service", model.service(), "about", saga.id())}">See who did what</a>`)
            </dl>
          `)
        </div>
      </div>
    @endif
  `)
`)
