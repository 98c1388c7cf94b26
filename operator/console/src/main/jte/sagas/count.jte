@import dev.tidings.console.sagas.OverviewPage.Counted
@import dev.tidings.console.web.*
@import dev.tidings.operations.saga.SagaCounts
@param Counted of
@param String status
@param long count
@param boolean more = false
@param Tone tone = Tone.NEUTRAL
!{var text = Formats.number(count) + (more || count >= SagaCounts.BOUND ? "+" : "");}
<td class="number ${count == 0 && !more ? "zero" : ""}">
  @if(count == 0 && !more)
    <span class="muted">0</span>
  @else
    <a href="${Links.to("sagas", "service", of.service(), "name", of.counts().name(), "status", status)}" aria-label="${text} ${status}: ${of.counts().name()}">@if(tone == Tone.NEUTRAL)${text}@else@template.ui.badge(tone = tone, text = text)@endif</a>
  @endif
</td>
