@import dev.tidings.console.web.*
@import dev.tidings.operations.audit.*
@param View view
@param QueueAudit audit
<tr>
  <th scope="row">
    <a href="${view.link("flow/queue", "service", audit.service(), "queue", audit.queue())}">${audit.queue()}</a>
    <span class="sub">${view.nameOf(audit.service())}</span>
    @if(audit.changed() > 0)<span class="sub">@template.ui.badge(tone = Tone.ERROR, text = Formats.number(audit.changed()) + " lost or changed by the publisher")</span>@endif
    @for(var remark : audit.remarks())<span class="sub">${remark}</span>@endfor
  </th>
  <td>${audit.state().word()}</td>
  <td>@if(audit.completeUntil() != null)@template.ui.time(view = view, at = audit.completeUntil())@endif</td>
  <td class="number ${audit.missing() == 0 ? "zero muted" : ""}">
    @if(audit.missing() > 0)@template.ui.badge(tone = Tone.ERROR, text = Formats.number(audit.missing()))@else 0@endif
  </td>
  @if(view.mayOperate())
    <td class="end">
      @if(audit.missing() > 0)<a class="button small primary" aria-label="Plan a repair of ${audit.queue()}" href="${view.link("audit/repair", "service", audit.service(), "queue", audit.queue())}">Plan a repair</a>@endif
      @if(audit.state() != QueueAudit.State.NOT_HEALED)<a class="button small quiet" aria-label="Seek in ${audit.queue()}" href="${view.link("audit/seek", "service", audit.service(), "queue", audit.queue())}">Seek</a>@endif
    </td>
  @endif
</tr>
