@import dev.tidings.console.sagas.*
@import dev.tidings.console.web.*
@param View view
@param SagaPage model
!{var saga = model.saga(); var waits = saga.openWaits();}
@if(!model.isOverdue(view.now()) && waits.stream().anyMatch(wait -> wait.isOverdue(view.now())))
  @template.ui.notice(tone = Tone.ERROR, content = @`
    <p id="overdue"><strong>It still waits, although its time is up.</strong> Check in <a href="${view.link("flow")}">the flow</a> whether a queue of this saga is paused or slow, and in <a href="${view.link("message", "id", saga.correlationId())}">its story</a> whether the timeout has failed. If the timeout was discarded, retry the step.</p>
  `)
@endif
@for(var wait : waits)
  @template.ui.card(title = "Waiting at " + wait.step(), id = "wait-" + waits.indexOf(wait), content = @`
    <dl class="facts">
      @template.ui.fact(label = "For", text = wait.awaited())
      @template.ui.fact(label = "Key", text = wait.key(), mono = true)
      @template.ui.fact(label = "Since", content = @`@template.ui.time(view = view, at = wait.since(), exact = true)`)
      @template.ui.fact(label = "Until", content = @`@if(wait.until() == null)no limit@else@template.ui.time(view = view, at = wait.until(), exact = true)@endif`)
    </dl>
  `)
@endfor
