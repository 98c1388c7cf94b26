@import dev.tidings.console.sample.Figures
@import dev.tidings.console.web.Tone
@import dev.tidings.console.web.View
@import dev.tidings.operations.flow.QueueFlow
@param View view
@param QueueFlow queue
!{var query = view.link("flow/queue", "service", queue.service(), "queue", queue.name()).substring("flow/queue".length()); var from = queue.publishers(); var bridge = queue.queue().bridge();}
<tr id="queue${query}" data-queue="${queue.name()}">
  <th scope="row"><a href="flow/queue${query}">${queue.name()}</a> <span class="sub">@if(!from.isEmpty()) From @template.ui.services(view = view, names = from)@if(bridge.acceptsFrom() != null) and ${bridge.acceptsFrom()}@endif@elseif(bridge.acceptsFrom() != null)From ${bridge.acceptsFrom()}@else${"No known publisher,"}@endif to @template.ui.service(view = view, name = queue.service())@if(bridge.forwardsTo() != null), and on to ${bridge.forwardsTo()}@endif</span></th>
  <td>@template.ui.badge(tone = Figures.toneOfState(queue), text = Figures.state(queue))</td>
  @template.sample.waiting(waiting = queue.waiting())
  <td class="number">@if(queue.consumers() == null)<span class="muted">unknown</span>@else${Figures.consumers(queue)}@endif</td>
  @template.sample.waiting(waiting = queue.queue().retries(), href = "failed/retries" + query)
  @template.sample.waiting(waiting = queue.queue().deadLetters(), href = "failed" + query, tone = Tone.WARNING)
</tr>
