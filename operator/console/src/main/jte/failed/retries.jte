@import dev.tidings.console.failed.*
@import dev.tidings.console.web.*
@import dev.tidings.deadletter.WaitingMessage.State
@import dev.tidings.operations.failed.WaitingMessages
@import dev.tidings.operations.services.Answers
@param View view
@param Answers<WaitingMessages> model
@template.layout(view = view, title = "Retries", content = @`
  @template.failed.top(view = view, current = "failed/retries", lead = "These messages return to their handlers by themselves. You can retry them earlier, or cancel their retries.", fields = Filters.NAMES, outages = model.outages())
  !{var shown = model.answers().stream().filter(each -> each.value().status().oldest() != null || !each.value().isComplete()).toList();}
  @if(shown.isEmpty())
    @template.failed.nothing(title = "No retries", outages = model.outages(), isFiltered = Filters.isActive(view, Filters.NAMES), content = @`A message appears here when an attempt has failed and another follows, or when it waits behind another of its subject.`)
  @endif
  @for(var answer : shown)
    !{var name = answer.service().name();}
    !{var page = answer.value();}
    !{var status = page.status();}
    !{var form = "chosen-" + name;}
    !{boolean mayChoose = view.mayOperate() && page.list().stream().anyMatch(each -> each.state() != State.BEHIND);}
    @if(!page.isComplete())
      @template.ui.notice(tone = Tone.WARNING, content = @`<strong>Very many messages wait in ${name}.</strong> List and counts cover only some of each queue. <code>tidings retries</code> lists and changes all of them.`)
    @endif
    @if(status.stuck() > 0)
      @template.ui.notice(tone = Tone.WARNING, content = @`<strong>${Formats.plural(status.stuck(), "message")} of ${view.nameOf(name)} should have been handled by now.</strong> Check in the <a href="./">overview</a> that the service runs, and that its queue is not paused.`)
    @endif
    @template.ui.card(id = "retries-" + name, title = "Retries of " + view.nameOf(name), hint = Words.count(status.waiting(), page.isComplete()) + " waiting, " + Words.count(status.underWay(), page.isComplete()) + " under way, " + Words.count(status.behind(), page.isComplete()) + " behind others", actions = !page.isComplete() || status.waiting() < 2 ? null : @`
      @template.ui.confirm(view = view, id = "now-" + name, action = "failed/retries/now", button = "Retry all now", style = "small", title = "Retry " + Formats.plural(status.waiting(), "message") + " now?", content = @`
        <p>Each uses up one of its attempts. Do this when the cause is fixed.</p>
        @template.failed.filterFields(view = view, service = name)
        @template.ui.hidden(name = "all", value = "true")
      `)
      @template.ui.confirm(view = view, id = "cancel-" + name, action = "failed/retries/cancel", button = "Cancel all", submit = "Cancel the retries", style = "small quiet", title = "Cancel the retries of " + Formats.plural(status.waiting() + status.underWay(), "message") + "?", whyRequired = true, content = @`
        <p>They become dead letters, and so do others that match until you confirm. None is lost.</p>
        @template.failed.filterFields(view = view, service = name)
        @template.ui.hidden(name = "all", value = "true")
      `)
    `, content = @`
      @if(page.list().isEmpty())
        <p class="muted">No message on this page matches.</p>
      @else
        @if(mayChoose)@template.failed.selectAll(form = form, name = "numbers")@endif
        @template.ui.table(label = "Retries of " + view.nameOf(name), head = @`<th>Message</th><th>Last failure</th><th>Queue</th><th class="number">Attempts</th><th>Next</th>@if(view.mayOperate())<th><span class="unseen">Actions</span></th>@endif`, content = @`
          @for(var waiting : page.list())
            !{var failure = waiting.failure();}
            !{var number = String.valueOf(waiting.id());}
            <tr>
              <th scope="row"><div class="failed-choice">
                @if(mayChoose && waiting.state() != State.BEHIND)<input type="checkbox" name="numbers" value="${number}" form="${form}" aria-label="Choose message ${number}">@endif
                <div>@template.failed.named(number = waiting.id(), message = waiting.message())<span class="sub">${waiting.message().subject()}</span></div>
              </div></th>
              <td class="wrap">@if(failure != null)${Words.cause(failure.reason(), failure.exception())}<span class="sub clamp">${failure.detail()}</span>@endif</td>
              <td class="wrap">@template.failed.dotted(text = waiting.message().queue())</td>
              <td class="number">${waiting.attempts()}</td>
              <td class="nowrap">
                @if(waiting.state() == State.BEHIND)
                  @template.ui.badge(tone = Tone.NEUTRAL, text = "behind another")
                  <span class="sub"><a href="${view.link("message", "id", waiting.message().subject())}">See its subject</a></span>
                @elseif(waiting.state() == State.UNDER_WAY)
                  @template.ui.badge(tone = Tone.INFO, text = "under way")
                @else
                  @if(waiting.dueAt().isBefore(view.now()))due @endif@template.ui.time(view = view, at = waiting.dueAt())
                @endif
              </td>
              @if(view.mayOperate())
                <td class="end">@if(waiting.state() != State.BEHIND)<div class="actions">
                  @if(waiting.state() == State.RETRY && waiting.dueAt().isAfter(view.now()))
                    @template.ui.form(view = view, id = "now-" + name + "-" + number, action = "failed/retries/now", content = @`
                      @template.failed.filterFields(view = view, service = name)
                      @template.ui.hidden(name = "numbers", value = number)
                      <button class="button small">Retry now</button>
                    `)
                  @endif
                  @template.ui.confirm(view = view, id = "cancel-" + name + "-" + number, action = "failed/retries/cancel", button = "Cancel", submit = "Cancel the retries", style = "small quiet", title = "Cancel the retries of message " + number + "?", whyRequired = true, content = @`
                    <p>It becomes a dead letter, which you can replay later. A running attempt takes no effect.</p>
                    @template.failed.filterFields(view = view, service = name)
                    @template.ui.hidden(name = "numbers", value = number)
                  `)
                </div>@endif</td>
              @endif
            </tr>
          @endfor
        `)
      @endif
      @if(mayChoose)
        @template.failed.chosen(view = view, id = form, tryAction = "failed/retries/now", tryButton = "Retry now", endAction = "failed/retries/cancel", endButton = "Cancel the retries", question = "Cancel the retries of the chosen messages?", content = @`
          <p>They become dead letters, which you can replay later.</p>
          @template.failed.filterFields(view = view, service = name)
        `)
      @endif
      @template.failed.later(view = view, service = name, next = page.next())
    `)
  @endfor
`)
