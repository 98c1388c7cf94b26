@import dev.tidings.console.sagas.*
@import dev.tidings.console.web.*
@import java.util.List
@param View view
@param String label
@param String id
@param List<SagaRow> rows
@param String form = null
@template.ui.table(label = label, head = @`<th>Saga</th><th>Status</th><th>Step and reason</th><th class="number">Duration</th><th>Changed</th>`, content = @`
  @for(var row : rows)
    !{var saga = row.saga();}
    <tr id="${id}-${row.service()}-${saga.id().toString()}">
      <th scope="row"><div class="saga-choice">
        @if(form != null && saga.pending() == null)<input type="checkbox" name="id" value="${saga.id().toString()}" form="${form}" aria-label="Choose ${saga.name()} ${saga.key()}">@endif
        <div><a href="${row.address()}">${saga.key()}</a><span class="sub">${saga.name()} · @template.ui.service(view = view, name = row.service())</span></div>
      </div></th>
      <td>
        <span class="saga-badges">
          @template.ui.badge(tone = SagaWords.tone(saga.status()), text = SagaWords.word(saga.status()))
          @if(saga.failing() != null)@template.ui.badge(tone = Tone.ERROR, text = "failing")@endif
          @if(saga.waits().stream().anyMatch(wait -> wait.isOverdue(view.now())))@template.ui.badge(tone = Tone.ERROR, text = "overdue")@endif
          @if(saga.pending() != null)@template.ui.badge(tone = Tone.INFO, text = "request pending")@endif
        </span>
      </td>
      <td class="wrap saga-step">
        ${SagaWords.current(saga)}
        @for(var wait : saga.openWaits())
          <span class="sub clamp">waits for ${wait.awaited()}@if(wait.key() != null) with key ${wait.key()}@endif</span>
          <span class="sub">${SagaWords.times(wait, view.now())}</span>
        @endfor
        @if(!row.trouble().isEmpty())<span class="sub clamp">${row.trouble()}</span>@endif
      </td>
      <td class="number">${Formats.age(saga.took(view.now()))}</td>
      <td>@template.ui.time(view = view, at = saga.changed())</td>
    </tr>
  @endfor
`)
