@import dev.tidings.console.web.*
@import dev.tidings.operations.audit.*
@param View view
@param QueueCount count
<tr>
  <th scope="row">
    <a href="${view.link("flow/queue", "service", count.service(), "queue", count.queue())}">${count.queue()}</a>
    <span class="sub">${view.nameOf(count.service())}</span>
    @if(count.lostCount() + count.differingCount() > 0)<span class="sub">@template.ui.badge(tone = Tone.ERROR, text = Formats.number(count.lostCount() + count.differingCount()) + " lost or changed by the publisher")</span>@endif
    @for(var doubt : count.remarks())<span class="sub">${doubt}</span>@endfor
  </th>
  @for(var column : Fate.Column.values())
    !{long number = count.of(column);}
    <td class="number ${number == 0 ? "zero muted" : ""}">
      @if(number > 0 && (column == Fate.Column.MISSING || column == Fate.Column.UNKNOWN))
        @template.ui.badge(tone = column == Fate.Column.MISSING ? Tone.ERROR : Tone.WARNING, text = Formats.number(number))
      @else${Formats.number(number)}@endif
    </td>
  @endfor
  @if(view.mayOperate())
    <td class="end">@template.ui.form(view = view, action = "audit/repair/plan", content = @`
      @template.ui.hidden(name = "service", value = count.service())@template.ui.hidden(name = "queue", value = count.queue())
      <button class="button small ${count.mayNeedRepair() ? "primary" : "quiet"}" aria-label="Plan a repair of ${count.queue()}">Plan a repair</button>
    `)</td>
  @endif
</tr>
